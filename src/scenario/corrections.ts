import type { RunInputs } from '../contract/correction.ts'
import { designOf } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { applyDependentBounds, type Params, roundToGrid } from '../contract/param.ts'
import { toIntervention } from './run.ts'
import { type Scenario, type SharedScenario, withSettings } from './scenario.ts'

/**
 * Why a scenario that was saved under another `semantics` may give different results now, one sentence per reason.
 * Empty when no correction can affect it. A version without a recorded correction is assumed to affect every run.
 */
export function correctionsSince(
  semantics: number,
  lab: AnyLab,
  { scenario, versus }: SharedScenario,
): readonly string[] {
  if (semantics === lab.semantics) return []
  if (semantics > lab.semantics) return ['It was created with a newer version of this lab.']
  const later = (lab.corrections ?? []).filter((correction) => correction.semantics > semantics)
  const scenarios = versus ? [scenario, withSettings(scenario, versus)] : [scenario]
  const runs = scenarios.map((each) => runInputs(lab, each))
  const reasons = later.filter(({ affects }) => runs.some(affects)).map(({ description }) => description)
  const recordedVersions = new Set(later.map((correction) => correction.semantics)).size
  return recordedVersions < lab.semantics - semantics ? ['The model of this lab has changed.', ...reasons] : reasons
}

/** Names the settings that releases without a separate valid range replaced with the nearest slider value. */
export function formerlyClamped(lab: AnyLab, settings: Scenario['params']): readonly string[] {
  const names = Object.entries(lab.params as Params)
    .filter(
      ([name, param]) =>
        param.kind === 'number' && name in settings && roundToGrid(param, Number(settings[name])) !== settings[name],
    )
    .map(([name]) => name)
  return names.length === 0
    ? []
    : [
        `Values that a slider cannot select are used as given: ${names.join(', ')}. If this scenario was saved with an ` +
          'earlier version, it ran with the nearest slider values then, so its results may differ.',
      ]
}

function runInputs(lab: AnyLab, { params, acts }: Scenario): RunInputs<Params> {
  const updates = acts.map((act) => toIntervention(lab, act).set ?? {})
  const states = [params]
  for (const update of updates) states.push({ ...states.at(-1), ...update } as Scenario['params'])
  return {
    ever: (condition) => states.some((state) => condition(state)),
    changes: (...names) => updates.some((update) => names.some((name) => name in update)),
    performs: (...names) => acts.some((act) => act.do !== undefined && names.includes(act.do)),
    exceedsDependentLimit: states.some((state) => applyDependentBounds(lab.params, state) !== state),
    hasDesign: designOf(params) !== '',
  }
}
