import type { AnyLab } from '../../contract/lab.ts'
import { applyDependentBounds, getParam, type ParamValues } from '../../contract/param.ts'
import { isTunable, type Scenario, withSettings } from '../scenario.ts'
import { differingFrom, pick, withSettingAt } from '../setting-changes.ts'
import { toOtherSystem, toOverrides, withSystemSettings } from '../system-versus.ts'

/** The settings of the run that the user's run is compared with. */
export interface OtherSettings {
  readonly overrides: ParamValues
  /** The key of the setting in use, whose trade-off is shown. */
  readonly setting?: string | undefined
  /** The mechanism's settings before that one was moved, so that moving it back restores those that it has limited. */
  readonly base?: ParamValues | undefined
}

export interface SettingsComparisonPlan {
  /** The user's run, with its settings from the start. */
  readonly after: Scenario
  readonly otherSettings: OtherSettings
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

/** Returns the user's settings with one of them, and those that followed it, as they were before. */
export function withoutMove(lab: AnyLab, after: ParamValues, before: ParamValues, name: string): ParamValues {
  const moved = listMovedWith(lab, after, before, name)
  return applyDependentBounds(lab.params, { ...after, ...pick(before, (other) => moved.includes(other)) })
}

/**
 * Rewrites the user's run with other settings, and leaves the other run as it is. `values` starts with the one in use.
 */
export function changeOwnSettings(
  lab: AnyLab,
  after: Scenario,
  otherSettings: OtherSettings,
  values: ParamValues,
): SettingsComparisonPlan {
  const [setting, value] = Object.entries(values)[0]!
  const other = { ...after.params, ...otherSettings.overrides }
  const base = otherSettings.base
    ? { ...after.params, ...otherSettings.base }
    : withoutMove(lab, after.params, other, setting)
  const params = setting === otherSettings.setting ? base : after.params
  // An option brings the settings that it implies, whereas a button that only applies those names them all.
  const isMove =
    getParam(lab, setting).kind === 'choice' ? value !== after.params[setting] : Object.keys(values).length === 1
  const next = isMove
    ? withSettingAt(lab, params, setting, value)
    : applyDependentBounds(lab.params, { ...after.params, ...values })
  const change = { ...differingFrom(next, after.params), [setting]: next[setting]! }
  const overrides = pick(other, (name) =>
    name in change ? other[name] !== next[name] : name in otherSettings.overrides,
  )
  return {
    after: withSettings(after, change),
    otherSettings: { overrides, setting, base: isMove ? pick(params, (name) => isTunable(lab, name)) : undefined },
  }
}

/** Does the same in the builder, where the other run is another system. */
export function changeOwnSystem(
  lab: AnyLab,
  scenario: Scenario,
  { overrides }: OtherSettings,
  values: ParamValues,
): SettingsComparisonPlan {
  const after = withSystemSettings(lab, scenario, values)
  return { after, otherSettings: { overrides: toOverrides(after, toOtherSystem(lab, scenario, overrides)) } }
}
