import { labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem } from '../contract/system/lab.ts'
import { type Scenario, withSettings } from './scenario.ts'
import { declaredParam, toExactParamValue } from './valid-values.ts'

// A change that a system's file schedules is a fault, so it also happens in runs that start with another value.

/** Lists the `set` faults of a scenario's system. If `settings` select another system, it must accept their values. */
export function listTimedFaults(
  lab: AnyLab,
  { acts, params }: Scenario,
  settings: Scenario['params'] = {},
): readonly PlannedAct[] {
  if (!asSystem(lab) || acts.every((act) => act.set === undefined)) return []
  const varied = labOf(lab, { ...params, ...settings })
  function isAccepted([name, value]: readonly [string, unknown]): boolean {
    const param = declaredParam(varied, name)
    return param !== undefined && toExactParamValue(param, value) !== undefined
  }
  const planned = asSystem(labOf(lab, params))?.plannedActs ?? []
  return planned.filter(({ set }) => set !== undefined && Object.entries(set).every(isAccepted))
}

/** Returns the second run of a comparison. */
export const withVersus = (lab: AnyLab, scenario: Scenario, versus: Scenario['params']): Scenario =>
  withSettings(scenario, versus, listTimedFaults(lab, scenario, versus))
