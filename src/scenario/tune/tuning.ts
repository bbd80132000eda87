import type { AnyLab } from '../../contract/lab.ts'
import {
  applyDependentBounds,
  type Param,
  type ParamValue,
  type ParamValues,
  paramsImpliedBy,
  withImpliedChanges,
} from '../../contract/param.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import { isTunable, type Scenario, sortActs, withSettings } from '../scenario.ts'

/** The comparison of a run, which is the After run, with the Before run. A link carries `before` and `setting`. */
export interface Tuning {
  /** The settings in which the Before run differs. */
  readonly before: ParamValues
  /** The key of the setting in use. */
  readonly setting: string
  /** The mechanism's settings before that one was moved, so that moving it back restores those that it has limited. */
  readonly base?: ParamValues | undefined
  /** The user's own initial settings and timed changes, which the After run has replaced. */
  readonly replaced?: { readonly params: ParamValues; readonly acts: readonly PlannedAct[] } | undefined
}

export interface TunedRun {
  readonly after: Scenario
  readonly tuning: Tuning
}

/** Returns the values whose names pass a test. */
export const pick = (values: ParamValues, isWanted: (name: string) => boolean): ParamValues =>
  Object.fromEntries(Object.entries(values).filter(([name]) => isWanted(name)))

/** Returns the values that differ from the others. */
export const differingFrom = (values: ParamValues, others: ParamValues): ParamValues =>
  pick(values, (name) => values[name] !== others[name])

/** Returns the run that a tuning replaced, or else its Before run, with the load and faults that the After run has now. */
export function withoutTuning(after: Scenario, { before, replaced }: Tuning): Scenario {
  const restored = withSettings(after, replaced?.params ?? before)
  return { ...restored, acts: sortActs([...restored.acts, ...(replaced?.acts ?? [])]) }
}

/** Returns all settings after one has been moved, including those that it implies or limits. */
export function withSettingAt(lab: AnyLab, values: ParamValues, name: string, value: ParamValue): ParamValues {
  if (values[name] === value) return values
  const param: Param = lab.params[name]
  const implied = param.kind === 'choice' && paramsImpliedBy(param, String(value), values)
  const change = withImpliedChanges(lab.params, name, value, values)
  return applyDependentBounds(lab.params, { ...values, ...implied, ...change })
}

/** Lists the settings that have their value in `after` because `name` was moved, including that one. */
function listMovedWith(lab: AnyLab, after: ParamValues, before: ParamValues, name: string): readonly string[] {
  const moved = differingFrom(withSettingAt(lab, before, name, after[name]!), before)
  return [name, ...Object.keys(moved).filter((other) => other !== name && moved[other] === after[other])]
}

/** Lists the settings that the user changed, without those that followed. `after` and `before` have all settings. */
export function listOwnChanges(lab: AnyLab, after: ParamValues, before: ParamValues): readonly string[] {
  const own = new Set(Object.keys(differingFrom(after, before)).filter((name) => Object.hasOwn(lab.params, name)))
  for (const name of own) for (const follower of listMovedWith(lab, after, before, name).slice(1)) own.delete(follower)
  return [...own]
}

/** Returns After's settings with one of them, and those that followed it, as they were before. */
export function withoutMove(lab: AnyLab, after: ParamValues, before: ParamValues, name: string): ParamValues {
  const moved = listMovedWith(lab, after, before, name)
  return applyDependentBounds(lab.params, { ...after, ...pick(before, (other) => moved.includes(other)) })
}

/** Returns the settings from which the one in use is moved. */
const baseOf = (lab: AnyLab, { params }: Scenario, { base, before, setting }: Tuning): ParamValues =>
  base ? { ...params, ...base } : withoutMove(lab, params, { ...params, ...before }, setting)

/** Rewrites the After run with other settings, and leaves the Before run as it is. `values` starts with the one in use. */
export function retune(lab: AnyLab, after: Scenario, tuning: Tuning, values: ParamValues): TunedRun {
  const [setting = tuning.setting] = Object.keys(values)
  const value = values[setting]!
  const params = setting === tuning.setting ? baseOf(lab, after, tuning) : after.params
  // An option brings the settings that it implies, whereas a button that only applies those names them all.
  const isMove =
    lab.params[setting].kind === 'choice' ? value !== after.params[setting] : Object.keys(values).length === 1
  const next = isMove
    ? withSettingAt(lab, params, setting, value)
    : applyDependentBounds(lab.params, { ...after.params, ...values })
  const change = differingFrom(next, after.params)
  const before = differingFrom({ ...after.params, ...tuning.before }, next)
  const base = isMove ? pick(params, (name) => isTunable(lab, name)) : undefined
  return { after: withSettings(after, change), tuning: { ...tuning, before, setting, base } }
}
