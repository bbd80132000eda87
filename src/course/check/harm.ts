import type { Millis } from '../../base/units.ts'
import type { Measurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Goal } from '../../contract/preset.ts'
import { isProbeUnfinished, isWithinGoal, startRun } from '../../experiment/condition.ts'
import { readVerdictValue } from '../../experiment/measure-goals.ts'
import { runToCondition } from '../../experiment/run-to-condition.ts'
import type { Scenario } from '../../scenario/scenario.ts'

/** A ratio that falls by less between two samples shows no harm that the picture could display. */
const MIN_FALL = 0.0001

/** Harm of at least this share of the worst counts as equally bad, so that a plateau is shown at its end. */
const NEAR_WORST = 0.95

/** In this first share of a run, an average jumps with every event. */
const WARM_UP = 0.03

/** A run is compared with the reference's in this many periods, which evens out single events. */
const PERIODS = 20

/** A run that missed a goal. */
export interface MissedRun {
  readonly lab: AnyLab
  readonly scenario: Scenario
  readonly goal: Goal
  readonly missed: Measurement
  readonly until: Millis
  /** The same run with the reference's settings. */
  readonly reference: Scenario
}

/** The period in which a caption describes the harm. The run opens at its end, unless the caption there is calm. */
export interface Harm {
  readonly from: Millis
  readonly time: Millis
}

interface Sample {
  readonly time: Millis
  readonly value: number
  readonly isUnfinished: boolean
}

function traceGoal({ goal, lab: own, until }: MissedRun, scenario: Scenario) {
  // An answer may have edited the system, which the reference has not.
  const lab = labOf(own, scenario.params)
  const run = startRun(lab, scenario)
  const samples: Sample[] = []
  const sampled = (time: Millis): void => {
    const value = readVerdictValue(lab, run, goal, time)
    samples.push({ time, value, isUnfinished: isProbeUnfinished(lab, run, goal.probe) })
  }
  run.observer = { sampled }
  run.advance({ time: until, event: Infinity })
  // The last sample precedes the end of the run.
  if (goal.for) sampled(until)
  return { run, samples }
}

/** Returns when a duration was longest. One that grew over several samples is shown before the wait has ended. */
function findLongest(samples: readonly Sample[], until: Millis): Millis {
  const settled = samples.filter(({ time, value }) => time >= WARM_UP * until && !Number.isNaN(value))
  const longest = settled.reduce((most, { value }) => Math.max(most, value), 0)
  const peak = settled.findIndex(({ value }) => value === longest)
  const before = settled[peak - 2]
  const last = settled[peak - 1]
  return (before && last && before.value < last.value ? last : settled[peak])?.time ?? until
}

/** Returns when a total or a ratio worsened fastest. */
function findSteepest(samples: readonly Sample[], { goal, lab, until }: MissedRun, isTooHigh: boolean): Millis {
  const unit = lab.probes[goal.probe]?.unit
  let steepest = until
  let previous = isTooHigh ? 0 : -Infinity
  let worst = 0
  for (const { time, value } of samples) {
    const hasWorsened = isTooHigh ? value > previous : value < previous - MIN_FALL
    // The longer a ratio has been measured, the less the same harm moves it.
    const harm =
      time < WARM_UP * until ? 0 : Math.abs(value - previous) * (unit === 'share' || unit === '/s' ? time : 1)
    if (hasWorsened) worst = Math.max(worst, harm)
    if (hasWorsened && harm >= NEAR_WORST * worst) steepest = time
    if (!Number.isNaN(value)) previous = value
  }
  return steepest
}

/** Harm can peak just after a fault has healed. If the goal was missed by then, the fault itself is shown. */
function findSteepestInFault(samples: readonly Sample[], miss: MissedRun, isTooHigh: boolean): Millis {
  const steepest = findSteepest(samples, miss, isTooHigh)
  const latest = miss.scenario.acts.findLast(({ at }) => at <= steepest)
  if (!latest || !('do' in latest) || latest.do !== 'heal') return steepest
  const before = samples.filter(({ time }) => time < latest.at)
  const last = before.at(-1)
  return last && !isWithinGoal(miss.goal, last.value) ? findSteepest(before, miss, isTooHigh) : steepest
}

/** What did not happen has no moment of its own. This is the period in which the reference gains most on the answer. */
function findShortfall(samples: readonly Sample[], reference: readonly Sample[], until: Millis): Harm {
  const valueAt = (all: readonly Sample[], end: Millis): number => all.findLast(({ time }) => time <= end)?.value || 0
  const ends = Array.from({ length: PERIODS + 1 }, (_, index) => Math.round((until * index) / PERIODS))
  const leads = ends.map((end) => valueAt(reference, end) - valueAt(samples, end))
  const gains = leads.slice(1).map((lead, index) => lead - leads[index]!)
  const worst = gains.lastIndexOf(Math.max(...gains))
  return { from: ends[worst]!, time: ends[worst + 1]! }
}

function locateHarm(miss: MissedRun, samples: readonly Sample[]): Harm {
  const { goal, lab, missed, reference, scenario, until } = miss
  const at = (time: Millis = until): Harm => ({ from: time, time })
  if (goal.for) return at(samples.findLast(({ value }) => !isWithinGoal(goal, value))?.time)
  const unit = lab.probes[goal.probe]?.unit
  // A throughput is judged on its last seconds.
  if (unit === 'Mbit/s') return at()
  const isTooHigh = missed.value > (goal.atMost ?? Infinity)
  if (!isTooHigh && unit !== 'share' && goal.atLeast !== undefined)
    return findShortfall(samples, traceGoal(miss, reference).samples, until)
  // Instances that the reference has removed again do their harm by remaining.
  const falls = (all: readonly Sample[]): boolean =>
    all.some(({ value }, index) => value > (all[index + 1]?.value ?? NaN))
  if (unit === 'instances' && falls(traceGoal(miss, reference).samples)) return at()
  // Whatever must never happen is shown the first time, before its consequences hide it.
  if (goal.atMost === 0)
    return at(runToCondition(lab, scenario, { probe: goal.probe, atLeast: Number.MIN_VALUE }, until)?.now)
  const waiting = samples.findLast(({ isUnfinished }) => isUnfinished)
  if (waiting)
    return {
      from: samples.findLast(({ time, isUnfinished }) => time < waiting.time && !isUnfinished)?.time ?? 0,
      time: waiting.time,
    }
  if (unit === 'ms') return { from: 0, time: findLongest(samples, until) }
  return { from: 0, time: isTooHigh || unit === 'share' ? findSteepestInFault(samples, miss, isTooHigh) : until }
}

/** Replays a run to its end, and finds when the missed goal came to harm. */
export function findHarm(miss: MissedRun) {
  const { run, samples } = traceGoal(miss, miss.scenario)
  return { run, ...locateHarm(miss, samples) }
}
