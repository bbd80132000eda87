import { formatQuantity, formatTimestamp, type Millis } from '../../base/units.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import { describeBounds, formatMeasurement } from '../../contract/goal-text.ts'
import type { Goal } from '../../contract/preset.ts'
import { isWithinGoal, readProbe, startRun } from '../../experiment/condition.ts'
import { readVerdictValue } from '../../experiment/measure-goals.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { endTimeOf } from '../model/check.ts'
import { type Explanation, endOf, type Failure } from './attempt.ts'
import { explainMiss, nameDesignState, replayTo } from './explain-miss.ts'
import { type CheckResult, findViolatedInvariant, type MissedExpectation } from './run.ts'

/** The least time that a run shows after a missed expectation, unless it ends sooner. */
const MIN_AFTERMATH: Millis = 60_000

/** Returns the time from which a run misses a goal until its end, or from which it violates an invariant. */
export function findFailureTime({ check, lab, scenario }: CheckResult, goals: readonly Goal[]): Millis | undefined {
  const run = startRun(lab, scenario)
  let since: Millis | undefined
  run.observer = {
    sampled(time) {
      const isFine =
        findViolatedInvariant(lab, run) === undefined &&
        goals.every((goal) => isWithinGoal(goal, readProbe(lab, run, goal.probe, time)))
      since = isFine ? undefined : (since ?? time)
    },
  }
  run.advance({ time: endTimeOf(check), event: Infinity })
  return since
}

/** Returns a design's infinite loop, or why it missed a goal, in its own state names, and when that first shows. */
export function diagnoseDesign(result: CheckResult, only?: Goal): { cause: string | undefined; failsAt: Millis } {
  const { broken, check, lab, run } = result
  const { goals = [] } = check
  const goal = only ?? goals.find((_, index) => !result.goals[index]!.passed)
  const side = goal && readVerdictValue(lab, run, goal) > (goal.atMost ?? Infinity) ? 'above' : 'below'
  const { findCause, findLoop } = lab.designSlot!
  const cause = broken === undefined ? goal && findCause(run.world, { probe: goal.probe, side }) : findLoop(run.world)
  // A goal that was never met is reported at the end of the run.
  const failsAt = cause?.position.time ?? (findFailureTime(result, only ? [only] : goals) || endTimeOf(check))
  return { cause: cause?.text, failsAt }
}

/**
 * Says how a goal was missed. The run opens at `failsAt`, so the text also gives the value that its metrics show then.
 */
function describeMissedGoal({ check, goals, lab, scenario }: CheckResult, cause: string | undefined, failsAt: Millis) {
  const missed = goals.find(({ passed }) => !passed)!
  const goal = check.goals![goals.indexOf(missed)]!
  if (cause !== undefined && Number.isNaN(missed.value)) return cause
  const { label, unit = '' } = lab.probes[goal.probe] ?? {}
  const earlier = failsAt < endTimeOf(check) ? readProbe(lab, replayTo(lab, scenario, failsAt), goal.probe) : NaN
  const last = missed.unfinished
    ? `${formatQuantity(missed.value, unit)} and still counting`
    : formatMeasurement(lab, missed)
  const first = Number.isNaN(earlier) ? last : formatQuantity(earlier, unit)
  const values = first === last ? last : `${first} at ${formatTimestamp(failsAt)}, but ${last}`
  const bounds = goal.atMost === 0 && !goal.for ? 'zero' : describeBounds(lab, goal)
  const measured = `${label}: ${values} at the end of the run. It must be ${bounds}.`
  return cause === undefined ? measured : `${cause} ${measured}`
}

/** Replays a run to the event that missed an expectation. */
function replayToMiss({ lab, run, scenario }: CheckResult, missed: MissedExpectation): AnySimulation {
  const { after, base, expectation, value } = missed
  const { atLeast = -Infinity, measures, probe } = expectation
  // A count that stays too low has no single event to show.
  if (measures === 'increase' && value < atLeast) return run
  const bounds = { ...expectation, atLeast: measures === 'increase' ? 0 : atLeast }
  const replay = replayTo(lab, scenario, after)
  while (isWithinGoal(bounds, readProbe(lab, replay, probe) - base) && replay.number < run.position.event)
    replay.advance({ time: Infinity, event: replay.number + 1 })
  return replay
}

function explainExpectation(result: CheckResult): Failure {
  const { broken, lab, scenario } = result
  const missed = broken === undefined ? result.missed : undefined
  const run = missed ? replayToMiss(result, missed) : result.run
  const unit = missed && lab.probes[missed.expectation.probe]?.unit === 'ms' ? 'ms' : ''
  const text = missed
    ? missed.expectation.text.replace('{value}', formatQuantity(missed.value, unit))
    : describeViolatedInvariant(broken!)
  const loop = lab.designSlot!.findLoop(run.world)
  const { position } = loop ?? run
  // A long run would shrink the moment of the failure to a sliver of the timeline.
  const end = Math.min(missed?.expectation.until ?? run.now, position.time + Math.max(position.time, MIN_AFTERMATH))
  const acts = scenario.acts.filter(({ at }) => at <= end)
  return {
    text: loop?.text ?? text.replaceAll('{state}', nameDesignState(lab, run)),
    run: { scenario: { ...scenario, acts }, position, end },
  }
}

/** Explains a run that a diagram failed. */
export function explainDesign(result: CheckResult): Failure {
  const { broken, check, scenario } = result
  if (check.expects) return explainExpectation(result)
  const { cause, failsAt } = diagnoseDesign(result)
  const run = { scenario, position: endOf(failsAt), end: endTimeOf(check) }
  if (broken !== undefined) return { text: cause ?? describeViolatedInvariant(broken), run }
  return explainMiss(result, failsAt) ?? { text: describeMissedGoal(result, cause, failsAt), run }
}

/** Explains one missed goal of a design challenge. */
export function explainDesignGoal(result: CheckResult, goal: Goal): Explanation {
  const { cause, failsAt } = diagnoseDesign(result, goal)
  const { text = cause, run } = explainMiss(result, failsAt) ?? {}
  return { text, position: run?.position ?? endOf(failsAt), statesValue: run !== undefined }
}
