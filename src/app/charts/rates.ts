import { countStepsToRound } from '../../base/time-ticks.ts'
import type { Millis } from '../../base/units.ts'
import type { Samples } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import { isCounter } from './counter.ts'
import { type ChartPoint, getSampleInterval } from './samples.ts'

/** Rates per second in equal intervals, aligned to time 0. A gauge has its mean instead. */
export interface BarChartData {
  /** Duration of one bar. */
  readonly span: Millis
  /** One row per bar, whose `time` is the middle of the bar's interval. */
  readonly rows: readonly ChartPoint[]
}

/** The numbers of bars are fixed, so that their values do not depend on the screen size. */
const MAX_BARS = 30
const MIN_BARS = 6
/** Bars last 1, 2 or 5 s and so on, so that whole counts give round rates. */
const BAR_DIGITS = [1, 2, 5]
const SECOND: Millis = 1000
/** Allows for floating-point error in a number of events. */
const EPSILON = 1e-6

/** The least duration of a bar. Below a second, it holds too few events, so only a short range has such bars. */
export function chooseBarSpan({ from, to }: TimeRange): Millis {
  return Math.min(Math.ceil((to - from) / MAX_BARS / SECOND) * SECOND, (to - from) / MIN_BARS)
}

const sumOf = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0)

/**
 * Whether evenly spaced events can give these counts: their running total stays within one event of a straight line.
 */
function isEven(counts: readonly number[]): boolean {
  const mean = sumOf(counts) / counts.length
  let excess = 0
  return (
    Math.max(...counts) - Math.min(...counts) < 1 + EPSILON &&
    counts.every((count) => {
      excess += count - mean
      return count > 0 && Math.abs(count - Math.round(count)) < EPSILON && Math.abs(excess) < 1 - EPSILON
    })
  )
}

/**
 * Events are whole, so a constant 2.5 per bar is counted as 2, 3, 2, 3. Replaces each such stretch by its mean. The
 * total stays, no bar changes by a whole event, and an empty bar stays empty. A stretch also ends where its `mix`, the
 * series that have events, changes, because one of them may have taken the missing event.
 */
function levelCounts(counts: readonly number[], mix: readonly string[]): readonly number[] {
  const levelled: number[] = []
  while (levelled.length < counts.length) {
    const start = levelled.length
    let end = start + 1
    while (end < counts.length && mix[end] === mix[start] && isEven(counts.slice(start, end + 1))) end += 1
    const stretch = counts.slice(start, end)
    // One step is a change of rate, and two are a single odd event.
    const changes = stretch.slice(1).filter((count, i) => Math.abs(count - stretch[i]!) > EPSILON).length
    if (changes === 0 || changes > 2) levelled.push(...stretch.map(() => sumOf(stretch) / stretch.length))
    else levelled.push(counts[start]!)
  }
  return levelled
}

/** Sums the values that are not NaN and divides by the sample count. Returns NaN if there are none. */
function meanOf(values: Float64Array | undefined, from: number, to: number): number {
  let sum: number | undefined
  for (let index = from; index < to; index += 1) {
    const value = values?.[index] ?? Number.NaN
    if (!Number.isNaN(value)) sum = (sum ?? 0) + value
  }
  return (sum ?? Number.NaN) / (to - from)
}

/**
 * Levels the rates of a counter's bars. An incomplete last bar keeps the level before it, if it is within one event.
 */
function levelRates(
  rates: readonly number[],
  mix: readonly string[],
  span: Millis,
  isLastComplete: boolean,
): readonly number[] {
  const counts = rates.map((rate) => (rate * span) / SECOND)
  const levelled = [...levelCounts(isLastComplete ? counts : counts.slice(0, -1), mix)]
  if (levelled.length < counts.length) {
    const last = counts.at(-1)!
    const before = levelled.at(-1) ?? Number.NaN
    levelled.push(isEven([last]) && Math.abs(last - before) < 1 - EPSILON ? before : last)
  }
  return levelled.map((count, i) => (count === counts[i] ? rates[i]! : (count * SECOND) / span))
}

/**
 * Groups samples into bars that last at least `min`. An incomplete last bar shows the last `span` of the samples,
 * because a single event would make a sliver very high. An incomplete first bar is dropped.
 */
export function samplesToBars(samples: Samples, probes: readonly string[], min: Millis): BarChartData {
  const { time } = samples
  const step = getSampleInterval(samples) || (time[0] ?? 0)
  if (step === 0) return { span: 0, rows: [] }
  const each = countStepsToRound(step, min, BAR_DIGITS)
  const span = each * step
  const firstCell = Math.round(time[0]! / step) - 1
  const starts = [...time.keys()].filter((i) => (firstCell + i) % each === 0)
  const ends = starts.map((start) => Math.min(start + each, time.length))
  const averages = probes.map((probe) => ends.map((end) => meanOf(samples.values[probe], Math.max(0, end - each), end)))
  const mix = ends.map((_, bar) => averages.map((column) => column[bar]! > 0).join())
  const isLastComplete = (firstCell + time.length) % each === 0
  const columns = averages.map((column, i) =>
    isCounter(samples, probes[i]!) ? levelRates(column, mix, span, isLastComplete) : column,
  )
  const rows = starts.map((start, bar): ChartPoint => {
    const values = probes.map((probe, i) => [probe, Number.isNaN(columns[i]![bar]) ? null : columns[i]![bar]])
    return { ...Object.fromEntries(values), time: (firstCell + start) * step + span / 2 }
  })
  return { span, rows }
}

/**
 * Appends a sample for the sampling interval in progress, so that a bar chart includes the event at which the run is
 * paused. The part of that interval still to come is filled from the sample that drops out of the last bar, so that the
 * bar covers as much time as the others.
 */
export function withUnfinishedSample(samples: Samples, min: Millis): Samples {
  const { here, sinceLast, time } = samples
  const step = getSampleInterval(samples)
  const elapsed = here.time - (time.at(-1) ?? Infinity)
  if (!sinceLast || elapsed <= 0 || elapsed > step) return samples
  const each = countStepsToRound(step, min, BAR_DIGITS)
  const values = Object.entries(samples.values).map(([probe, column]) => {
    const left = Math.round(((column.at(-each) || 0) * (step - elapsed)) / SECOND)
    const value = here.levels[probe] ?? ((Math.max(0, sinceLast[probe]!) + left) * SECOND) / step
    return [probe, Float64Array.of(...column, value)]
  })
  return { ...samples, time: Float64Array.of(...time, time.at(-1)! + step), values: Object.fromEntries(values) }
}

/** The height of the bar at a time, or NaN if unknown. The last bar also stands for the time until the next sample. */
export function barHeightAt(samples: Samples, { rows, span }: BarChartData, probe: string, at: Millis): number {
  if (at > (samples.time.at(-1) ?? 0) + Math.max(getSampleInterval(samples), 1)) return Number.NaN
  return rows.findLast((row) => at > row.time - span / 2)?.[probe] ?? Number.NaN
}

/** The value that a legend shows: the height of the bar or, at the playback position, the exact value of a gauge. */
export function rateAt(samples: Samples, bars: BarChartData, probe: string, at: Millis): number {
  const { levels, time } = samples.here
  return (at === time ? levels[probe] : undefined) ?? barHeightAt(samples, bars, probe, at)
}
