import type { Millis } from '../base/units.ts'
import { completeParams, labOf, SPEC } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { isSameAct, isTunable, type Scenario } from './scenario.ts'
import { differingFrom, pick } from './setting-changes.ts'
import { listPlanned, supportsAct, toOverrides, withSystemSettings } from './system-versus.ts'

/** A run, as the undo history keeps it. */
interface PlayedRun {
  readonly scenario: Scenario
  readonly position: { readonly time: Millis }
}

/**
 * Returns the overrides that put an earlier system under the load of a run, or undefined if it lacks a part to which
 * the run's acts refer. The settings in `kept` differ on purpose.
 */
export function toEarlierSystem(lab: AnyLab, own: Scenario, earlier: ParamValues, kept: ParamValues = {}) {
  const derived = labOf(lab, earlier)
  if (!own.acts.every((act) => supportsAct(derived, act))) return undefined
  const isLoad = (name: string): boolean => name !== SPEC && derived.params[name]?.group === 'load' && !(name in kept)
  return toOverrides(own, { ...earlier, ...pick(own.params, isLoad) })
}

/**
 * Returns a run with the settings that its user has chosen so far, from the start. Changes of the load keep their
 * times.
 */
function withChosenSettings(lab: AnyLab, { position, scenario }: PlayedRun): Scenario {
  const planned = listPlanned(lab, scenario)
  const chosen = scenario.acts.filter((act) => act.at <= position.time && !planned.some((each) => isSameAct(act, each)))
  const derived = labOf(lab, scenario.params)
  const settings: ParamValues = Object.assign({}, ...chosen.map(({ set }) => set))
  const tunable = pick(settings, (name) => isTunable(derived, name))
  return withSystemSettings(lab, scenario, tunable)
}

const listFaults = ({ acts }: Scenario): string => acts.flatMap((act) => act.do ?? []).join()

/**
 * Compares a run with its system before the latest edits: those that the user made one after another, with no fault
 * begun or ended between them. `past` has the run before each change to this system, oldest first. Without it, as after
 * a reload, the edits are the settings that differ from the system's text.
 */
export function planSystemComparison(lab: AnyLab, run: PlayedRun, past: readonly PlayedRun[]) {
  const after = withChosenSettings(lab, run)
  let found: { readonly overrides: ParamValues; readonly faults: string } | undefined
  for (const step of past.toReversed()) {
    const faults = listFaults(step.scenario)
    const overrides = toEarlierSystem(lab, after, withChosenSettings(lab, step).params)
    if (!overrides || (found && found.faults !== faults)) break
    if (Object.keys(overrides).length > 0) found = { overrides, faults }
  }
  const { params } = run.scenario
  const written = completeParams(
    lab,
    pick(params, (name) => name === SPEC),
  )
  const started = Object.keys(differingFrom(params, after.params)).length > 0 ? params : written
  return { after, overrides: found?.overrides ?? toEarlierSystem(lab, after, started) ?? {} }
}
