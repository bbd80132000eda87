import type { Millis } from '../../base/units.ts'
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

const pick = (values: ParamValues, isWanted: (name: string) => boolean): ParamValues =>
  Object.fromEntries(Object.entries(values).filter(([name]) => isWanted(name)))

/** Returns the values that differ from the others. */
export const differingFrom = (values: ParamValues, others: ParamValues): ParamValues =>
  pick(values, (name) => values[name] !== others[name])

/** Returns the index of the first fault or change of load, or −1. */
export const findTrouble = (lab: AnyLab, acts: readonly PlannedAct[]): number =>
  acts.findIndex(({ do: act, set = {} }) =>
    act === undefined
      ? Object.keys(set).some((name) => lab.params[name]?.group !== 'mechanism' && !lab.params[name]?.replays)
      : lab.acts[act]?.group !== 'mechanism' && act !== lab.play?.sendOne?.act,
  )

/** Rewrites the press of a button that only changes the mechanism's settings as that change. */
function asChange(lab: AnyLab, act: PlannedAct): PlannedAct {
  const { sets, event } = lab.acts[act.do ?? ''] ?? {}
  const isChange = sets && !event && Object.keys(sets).every((name) => isTunable(lab, name))
  return isChange ? { at: act.at, set: { ...(sets as ParamValues), ...act.set } } : act
}

/** Returns the mechanism's settings after these acts. */
function settingsAfter(lab: AnyLab, initial: ParamValues, acts: readonly PlannedAct[]): ParamValues {
  let values = initial
  for (const { set } of acts) if (set) values = applyDependentBounds(lab.params, { ...values, ...set })
  return pick(values, (name) => isTunable(lab, name))
}

/**
 * Returns the After run, which has the settings of `time` from the start, and its comparison with the settings that
 * applied when the trouble began. Undefined unless they differ.
 */
export function planTuning(lab: AnyLab, scenario: Scenario, time: Millis): TunedRun | undefined {
  const acts = scenario.acts.map((act) => asChange(lab, act))
  const past = acts.filter(({ at }) => at <= time)
  const trouble = findTrouble(lab, past)
  if (trouble < 0 || !lab.play) return undefined
  const current = settingsAfter(lab, scenario.params, past)
  const before = differingFrom(settingsAfter(lab, scenario.params, past.slice(0, trouble)), current)
  const changed = past.toReversed().flatMap(({ set = {} }) => Object.keys(set))
  const params = { ...scenario.params, ...current }
  const moved = listOwnChanges(lab, params, { ...params, ...before })
  const setting = changed.find((name) => moved.includes(name)) ?? moved[0]
  if (setting === undefined) return undefined
  const changes = acts.flatMap(({ at, set = {} }) => {
    const own = pick(set, (name) => name in current)
    return Object.keys(own).length > 0 ? { at, set: own } : []
  })
  const replaced = { params: pick(scenario.params, (name) => name in current), acts: changes }
  return { after: withSettings({ ...scenario, acts }, current), tuning: { before, setting, replaced } }
}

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
