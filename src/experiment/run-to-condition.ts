import type { Millis } from '../base/units.ts'
import { labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Condition } from '../contract/preset.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { GoalTracker, readGoalValue, startRun } from './condition.ts'

/** Returns a predicate that tests the condition at the current position. Call it at every sample. */
export function conditionChecker(lab: AnyLab, run: AnySimulation, condition: Condition): () => boolean {
  if ('at' in condition) return () => run.now >= condition.at
  if ('part' in condition) {
    const part = labOf(lab, run.params).partRegistry.names.indexOf(condition.part)
    const { times = 1 } = condition
    return () => (part < 0 ? 0 : run.countOf(part)) >= times
  }
  const watch = new GoalTracker(condition)
  return () => watch.sample(run.now, readGoalValue(lab, run, condition))
}

/**
 * Advances sample by sample until the condition is met. Returns the previous sample's time, or undefined if it is
 * never met.
 */
function playUntilMet(lab: AnyLab, run: AnySimulation, condition: Condition, until: Millis): Millis | undefined {
  const found = conditionChecker(lab, run, condition)
  const end = 'at' in condition ? Math.min(condition.at, until) : until
  let before: Millis = 0
  run.advance({ time: 0, event: Infinity })
  while (!found()) {
    before = run.now
    if (before >= end || run.excess !== undefined) return undefined
    run.advance({ time: Math.min(before + lab.sampleInterval, end), event: Infinity })
  }
  return before
}

/** Whether a scenario reaches `until` without meeting the condition or exceeding a resource limit. */
export function avoidsCondition(lab: AnyLab, scenario: Scenario, condition: Condition, until: Millis): boolean {
  const run = startRun(lab, scenario)
  return playUntilMet(lab, run, condition, until) === undefined && run.excess === undefined
}

/**
 * Runs a scenario to the event or time that first meets the condition. Returns undefined if that does not happen by
 * `until`.
 */
export function runToCondition(
  lab: AnyLab,
  scenario: Scenario,
  condition: Condition,
  until: Millis,
): AnySimulation | undefined {
  const scout = startRun(lab, scenario)
  const before = playUntilMet(lab, scout, condition, until)
  if (before === undefined) return undefined
  if ('at' in condition || ('probe' in condition && condition.for)) return scout
  const run = startRun(lab, scenario)
  const met = conditionChecker(lab, run, condition)
  if (before > 0) run.advance({ time: before, event: Infinity })
  while (!met() && run.number < scout.number) run.advance({ time: Infinity, event: run.number + 1 })
  return run
}
