import type { Millis } from '../base/units.ts'
import { labOf } from '../contract/derive.ts'
import { findChartedGain, summarizeWithout } from '../contract/display/without-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import { type Figure, figuresOf, type RunOutcome, readOutcome, type Without } from '../contract/without.ts'
import { startRun } from '../experiment/condition.ts'
import type { Tone } from '../machine/part.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { LAST_EVENT } from '../scenario/valid-values.ts'
import { withoutMechanism } from '../scenario/without.ts'
import type { Position } from '../sim/model.ts'
import { fitsBeat } from './beats/action-beat.ts'
import { readCaption } from './caption.ts'

/** The runs are compared at the ends of this many equal parts of the incident. */
const PARTS = 60
/** The growth of the gain is measured over this many parts, which evens out single requests. */
const WINDOW = 6
/** An instant is a candidate if the gain grows by at least this share of its fastest growth. */
const MIN_GROWTH = 0.7
/** The largest gap in severity can be a chance spike, so any instant with this share of it qualifies. */
const MIN_CONTRAST = 0.7
/** Progress is reported after this many events. */
const SLICE = { events: 50_000 }

const SEVERITY: Partial<Record<Tone, number>> = { caution: 1, suspect: 1, refused: 1, failed: 2 }

/** An incident of a run. */
export interface ComparedPeriod {
  readonly scenario: Scenario
  readonly from: Millis
  readonly to: Millis
  /** False if the run has not been played to the incident's end. */
  readonly isOver: boolean
}

/** The last beat of a walkthrough: the whole incident's gain and price, at the instant when the gain is plainest. */
export interface WithoutBeat {
  readonly position: Position
  readonly text: string
  /** The key of the figure to chart. */
  readonly gain: string
}

interface Reading {
  readonly outcome: RunOutcome
  /** How bad things look: the lab's gauge, or else the caption's tone. */
  readonly severity: number
}

/** Reads a run at each time. It yields the time that it has reached. */
function* readRun(named: AnyLab, scenario: Scenario, times: readonly Millis[]): Generator<Millis, readonly Reading[]> {
  const lab = labOf(named, scenario.params)
  const run = startRun(lab, scenario)
  const readings: Reading[] = []
  for (const time of times) {
    while (run.advance({ time, event: Infinity }, SLICE) === 'behind') yield run.now
    if (run.now < time) break
    const outcome = readOutcome(lab.play!.without, run as never, lab.interceptions?.(run.world))
    const gauge = lab.play!.without.gauge?.read(run.world, run.params as never, time)
    readings.push({ outcome, severity: gauge ?? SEVERITY[readCaption(lab, run).tone] ?? 0 })
    if (readings.length % WINDOW === 0) yield time
  }
  return readings
}

/** Subtracts earlier incidents from the final figures. A peak that this incident did not raise becomes NaN. */
function omitEarlier(without: Without, readings: readonly Reading[]): RunOutcome {
  const first = readings[0]!.outcome.figures
  const last = readings.at(-1)!.outcome
  const amountOf = (key: string, { isMomentary, isOfLatest, isPeak }: Figure): number => {
    const value = last.figures[key]!
    if (isMomentary || isOfLatest) return value
    if (isPeak) return value !== 0 && value === first[key] ? NaN : value
    return Math.max(0, value - (first[key] || 0))
  }
  const figures = Object.entries({ ...figuresOf(without), ...without.causes })
  return { ...last, figures: Object.fromEntries(figures.map(([key, figure]) => [key, amountOf(key, figure)])) }
}

/**
 * Returns the index of a reading at which the gap in a figure opens fastest. Of several, it takes the middle of those at
 * which the severities differ most, so that the pictures differ too.
 */
function findPlainest(key: string, own: readonly Reading[], other: readonly Reading[]): number {
  const gaps = own.map(({ outcome }, index) => other[index]!.outcome.figures[key]! - outcome.figures[key]! || 0)
  const direction = Math.sign(gaps.at(-1)! - gaps[0]!)
  const growth = gaps.map((gap, index) => direction * (gap - gaps[Math.max(0, index - WINDOW)]!))
  const fastest = Math.max(...growth)
  const candidates = growth.flatMap((each, index) => (each >= MIN_GROWTH * fastest ? index : []))
  const contrastAt = (index: number): number => other[index]!.severity - own[index]!.severity
  const sharpest = Math.max(...candidates.map(contrastAt))
  const plainest = candidates.filter((index) => contrastAt(index) >= Math.min(sharpest, MIN_CONTRAST * sharpest))
  return plainest[Math.floor((plainest.length - 1) / 2)] ?? own.length - 1
}

/** Replays an incident with and without the mechanism, and yields the completed share. Throws if a run stops early. */
export function* findWithoutBeat(
  lab: AnyLab,
  { scenario, from, to, isOver }: ComparedPeriod,
): Generator<number, WithoutBeat> {
  const times = Array.from({ length: PARTS + 1 }, (_, part) => Math.floor(from + ((to - from) * part) / PARTS))
  function* read(variant: Scenario, done: number): Generator<number, readonly Reading[]> {
    const work = readRun(lab, variant, times)
    for (;;) {
      const step = work.next()
      if (!step.done) yield done + (step.value / to || 0) / 2
      else if (step.value.length === times.length) return step.value
      else throw new Error('One of the two runs stopped before the end of the incident.')
    }
  }
  const own = yield* read(scenario, 0)
  const other = yield* read(withoutMechanism(scenario, lab, to), 0.5)
  // The first incident is told with the run's totals, which the charts and the Without switch show too.
  const isFirst = scenario.acts.every(({ at }) => at >= from)
  const sumUp = (readings: readonly Reading[]): RunOutcome =>
    isFirst ? readings.at(-1)!.outcome : omitEarlier(lab.play!.without, readings)
  const periods = isFirst ? ['Overall', 'Overall so far'] : ['This time', 'This time so far']
  const summarize = (period: string, isBrief: boolean) =>
    summarizeWithout(lab, sumUp(own), sumUp(other), period, isBrief)
  const period = periods[isOver ? 0 : 1]!
  const account =
    [summarize(period, false), summarize(period, true)].find(({ text }) => fitsBeat(text)) ??
    summarize(isFirst ? (isOver ? period : 'So far') : 'This time', true)
  // Drop a hint such as “Hang a process” if the user did that during the incident.
  const hint = own.slice(WINDOW).every(({ outcome }) => outcome.hint) ? sumUp(own).hint : ''
  const [lead] = account.figures
  // A momentary figure is quoted from the end, so only the pictures of that instant agree with it.
  const isAtEnd = lead === undefined || figuresOf(lab.play!.without)[lead]?.isMomentary
  const time = times[isAtEnd ? PARTS : findPlainest(lead, own, other)]!
  const gain = findChartedGain(lab, account, sumUp(own), sumUp(other))
  // A mechanism that does not help against this fault may help against another, which the lab's hint names.
  const lacksGain = account.kind === 'same' || (account.kind === 'costs' && lead !== gain)
  const hinted = `${account.text} ${hint}`.trim()
  return { position: { time, event: LAST_EVENT }, text: lacksGain && fitsBeat(hinted) ? hinted : account.text, gain }
}
