import type { Millis } from '../base/units.ts'
import type { AnyLab, Warning } from '../contract/lab.ts'
import { applyDependentBounds, defaults, type Params } from '../contract/param.ts'
import { type Scenario, withSettings } from '../scenario/scenario.ts'
import type { RunPair } from './difference.ts'
import { avoidsCondition, runToCondition } from './run-to-condition.ts'

/** A run that hits a warning's failure at `time`, paired with a run that avoids it by applying the fix. */
export interface WarningDemonstration extends RunPair {
  readonly time: Millis
}

/**
 * Demonstrates a warning with these settings. Returns undefined if the failure does not occur or the fix does not
 * prevent it.
 */
export function demonstrateWarning(
  lab: AnyLab,
  warning: Warning<Params>,
  settings: object,
  seed = 1,
): WarningDemonstration | undefined {
  const { acts = [], failure, until } = warning
  const params = applyDependentBounds(lab.params, { ...defaults(lab.params as Params), ...settings })
  const scenario = { lab: lab.id, semantics: lab.semantics, seed, params, acts }
  const versus = warning.fix as object as Scenario['params']
  const failedRun = runToCondition(lab, scenario, failure, until)
  return failedRun && avoidsCondition(lab, withSettings(scenario, versus), failure, until)
    ? { scenario, versus, time: failedRun.now }
    : undefined
}
