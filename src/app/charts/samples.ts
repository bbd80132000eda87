import type { Millis } from '../../base/units.ts'
import type { Samples } from '../../worker/protocol.ts'

/** The value of each probe at one time. Null is a gap. */
export type ChartPoint = Readonly<Record<string, number | null>> & { readonly time: number }

/** Rates per second in equal intervals, aligned to time 0. */
export interface BarChartData {
  /** Duration of one bar. */
  readonly span: Millis
  /** One row per bar, whose `time` is the middle of the bar's interval. */
  readonly rows: readonly ChartPoint[]
}

/** The time between samples; 0 when there are fewer than two. */
export function getSampleInterval({ time }: Samples): Millis {
  return time.length < 2 ? 0 : (time[1] as number) - (time[0] as number)
}

const known = (value: number | undefined): number | null => (value === undefined || Number.isNaN(value) ? null : value)

/** One row per sample. */
export function samplesToPoints(samples: Samples, probes: readonly string[]): readonly ChartPoint[] {
  return Array.from(samples.time, (time, i) => {
    const row: Record<string, number | null> & { time: number } = { time }
    for (const probe of probes) row[probe] = known(samples.values[probe]?.[i])
    return row
  })
}

/** The gauges at the playback position, if that is past the last sample, so that a line ends at its legend's value. */
export function pointAtEnd({ here, time }: Samples, probes: readonly string[]): readonly ChartPoint[] {
  if (here.time <= (time.at(-1) ?? Infinity)) return []
  return [{ ...Object.fromEntries(probes.map((probe) => [probe, known(here.levels[probe])])), time: here.time }]
}

/**
 * Groups samples into bars that last at least `min`. The last bar may be incomplete, and then has the rate of the time
 * that it covers so far. An incomplete first bar is dropped.
 */
export function samplesToBars(samples: Samples, probes: readonly string[], min: Millis): BarChartData {
  const { time } = samples
  const step = getSampleInterval(samples) || (time[0] ?? 0)
  if (step === 0) return { span: 0, rows: [] }
  const each = Math.max(1, Math.ceil(min / step - 1e-9))
  const span = each * step
  const cells = Array.from(time, (at) => Math.round(at / step) - 1)
  const rows: ChartPoint[] = []
  for (let i = 0; i < cells.length; ) {
    const bar = Math.floor((cells[i] as number) / each)
    let next = i
    while (next < cells.length && Math.floor((cells[next] as number) / each) === bar) next += 1
    const whole = cells[i] === bar * each
    if (whole) {
      const row: Record<string, number | null> & { time: number } = { time: (bar + 0.5) * span }
      for (const probe of probes) row[probe] = meanOf(samples.values[probe], i, next, next - i)
      rows.push(row)
    }
    i = next
  }
  return { span, rows }
}

/** Sums the values that are not NaN and divides by the sample count. Returns null if there are none. */
function meanOf(values: Float64Array | undefined, from: number, to: number, each: number): number | null {
  let sum = 0
  let count = 0
  for (let i = from; i < to; i += 1) {
    const value = values?.[i] ?? Number.NaN
    if (Number.isNaN(value)) continue
    sum += value
    count += 1
  }
  return count === 0 ? null : sum / each
}

/** Index of the last sample at or before `at`, or −1 if it is more than one interval old. */
export function findSampleIndex(samples: Samples, at: Millis): number {
  const { time } = samples
  let low = 0
  let high = time.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((time[middle] as number) <= at) low = middle + 1
    else high = middle
  }
  const age = low === 0 ? Number.POSITIVE_INFINITY : at - (time[low - 1] as number)
  return age <= Math.max(getSampleInterval(samples), 1) ? low - 1 : -1
}

/** The value of a gauge at `at`, or NaN if unknown. */
export function gaugeValueAt(samples: Samples, probe: string, at: Millis): number {
  const here = at === samples.here.time ? samples.here.levels[probe] : undefined
  return here ?? samples.values[probe]?.[findSampleIndex(samples, at)] ?? Number.NaN
}

/**
 * Returns the rate per second at time `at`, or NaN if unknown. It is normally the height of the bar at that time. At
 * the playback position or in an incomplete bar, it is a trailing average over one bar's duration.
 */
export function rateAt(samples: Samples, bars: BarChartData, probe: string, at: Millis): number {
  const { time } = samples
  const step = getSampleInterval(samples)
  if (bars.span === 0 || time.length === 0) return Number.NaN
  const end = time.at(-1) as number
  if (at > end + Math.max(step, 1) || at < (time[0] as number) - step) return Number.NaN
  const bar = bars.rows.find((row) => at > row.time - bars.span / 2 && at <= row.time + bars.span / 2)
  const hasExactValue = at === samples.here.time && (probe in samples.here.grown || probe in samples.here.levels)
  if (bar && !hasExactValue && bar.time + bars.span / 2 <= end) return bar[probe] ?? Number.NaN
  const last = time.findLastIndex((sampleTime) => sampleTime <= at) + 1
  const known = Math.min(last, step === 0 ? 1 : Math.round(bars.span / step))
  const mean = meanOf(samples.values[probe], last - known, last, Math.max(1, known))
  const { here } = samples
  const rest = last === 0 ? 0 : at - (time[last - 1] as number)
  const grown = here.grown[probe]
  // A gauge has an exact value at the playback position.
  if (at === here.time && grown === undefined) return here.levels[probe] ?? Number.NaN
  if (at !== here.time || rest === 0 || grown === undefined) return mean ?? Number.NaN
  const sampled = known * (step || (time[0] as number))
  return ((mean ?? 0) * sampled + grown * 1000) / (sampled + rest)
}
