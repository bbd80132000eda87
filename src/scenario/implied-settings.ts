import type { AnyLab } from '../contract/lab.ts'
import { type Params, type ParamValues, paramsImpliedBy, withImpliedChanges } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'

/**
 * Adds dependent changes to explicit settings, as the page's controls do: some sliders and choices also set other
 * parameters. Explicit values take priority, then those from choices. Never apply this to a saved scenario, which
 * already records every change.
 */
export function withImpliedSettings(lab: AnyLab, explicit: ParamValues, before: ParamValues): ParamValues {
  const params: Params = lab.params
  const entries = Object.entries(explicit)
  const byNumbers = entries.map(([name, value]) => withImpliedChanges(params, name, value, before, explicit))
  const byChoices = entries.map(([name, value]) => {
    const param = params[name]
    return param?.kind === 'choice' && param.shorthand
      ? paramsImpliedBy(param, String(value), { ...before, ...explicit })
      : {}
  })
  return Object.assign({}, ...byNumbers, ...byChoices, explicit)
}

/** Adds the implied settings to an act that sets parameters. `params` are the run's initial settings. */
export const withImpliedActSettings = (lab: AnyLab, act: PlannedAct, params: ParamValues): PlannedAct =>
  act.set ? { ...act, set: withImpliedSettings(lab, act.set, params) } : act
