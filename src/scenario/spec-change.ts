import { labOf, SPEC } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import { applyDependentBounds, defaults, getParam, type Params, type ParamValue } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { asSystem } from '../contract/system/lab.ts'
import { validateActs } from './acts.ts'
import { isSameAct, type Scenario, sortActs } from './scenario.ts'
import { declaredParam, toExactParamValue } from './valid-values.ts'

/** A scenario moved to another specification, and the keys of what could not be kept. */
export interface SpecChange {
  readonly scenario: Scenario
  readonly dropped: { readonly params: readonly string[]; readonly acts: readonly string[] }
}

const without = (acts: readonly PlannedAct[], others: readonly PlannedAct[]): readonly PlannedAct[] =>
  acts.filter((act) => !others.some((other) => isSameAct(act, other)))

/**
 * Moves a scenario to the derived lab `next`. The user's settings and acts are kept where `next` supports them, except
 * that a value edited in the specification replaces an earlier setting. Scheduled faults follow the specification.
 */
export function changeSpec(scenario: Scenario, next: AnyLab): SpecChange {
  const previous = labOf(next, scenario.params)
  const before: Params = previous.params
  const droppedParams = new Set<string>()
  const isSupported = ([name, value]: readonly [string, ParamValue]): boolean => {
    const param = declaredParam(next, name)
    const supported = param !== undefined && toExactParamValue(param, value) !== undefined
    if (!supported) droppedParams.add(name)
    return supported
  }
  const overrides = Object.entries(scenario.params)
    .filter(([name, value]) => name !== SPEC && value !== before[name]?.default)
    .filter(isSupported)
    .filter(([name]) => getParam(next, name).default === before[name]?.default)
  const params = applyDependentBounds(next.params, { ...defaults(next.params), ...Object.fromEntries(overrides) })

  const plannedBefore = asSystem(previous)?.plannedActs ?? []
  const planned = asSystem(next)?.plannedActs ?? []
  const kept = without(scenario.acts, without(plannedBefore, planned)).map((act) =>
    act.set ? { ...act, set: Object.fromEntries(Object.entries(act.set).filter(isSupported)) } : act,
  )
  const droppedActs = new Set(kept.flatMap((act) => act.do ?? []).filter((name) => !Object.hasOwn(next.acts, name)))
  const added = without(planned, [...plannedBefore, ...kept])
  const acts = validateActs(sortActs([...added, ...kept]), next, () => undefined)
  return {
    scenario: { ...scenario, params: params as Scenario['params'], acts },
    dropped: { params: [...droppedParams], acts: [...droppedActs] },
  }
}
