import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Budget } from '../sim/budget.ts'
import { startRun } from './condition.ts'
import type { Resumable } from './resumable.ts'

/** Number of events from which the event rate is estimated. */
const SAMPLE_EVENTS = 20_000

/**
 * Estimates how much of `wanted` a scenario can simulate within `maxEvents`, from the rate of its first events. Returns
 * undefined if it was ended early.
 */
export function* affordableDuration(
  lab: AnyLab,
  scenario: Scenario,
  wanted: Millis,
  maxEvents: number,
  budget?: Budget,
): Resumable<Millis | undefined> {
  const run = startRun(lab, scenario)
  while (run.advance({ time: wanted, event: SAMPLE_EVENTS }, budget) === 'behind') if (yield) return undefined
  return run.halted ? wanted : Math.min(wanted, (run.now * maxEvents) / SAMPLE_EVENTS)
}
