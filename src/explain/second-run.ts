import type { Millis } from '../base/units.ts'
import type { Removable } from '../contract/comparison.ts'
import { designOf } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../contract/param.ts'
import { PLAY } from '../contract/play.ts'
import type { Without } from '../contract/without.ts'
import { paramsAt } from '../scenario/run.ts'
import { presetScenario, type Scenario, withSettings } from '../scenario/scenario.ts'
import { withoutMechanism } from '../scenario/without.ts'
import { listChanged } from './account/setting.ts'
import { nameSetting } from './account/setting-text.ts'

/** The run that an incident is compared with. */
export interface SecondRun {
  readonly scenario: Scenario
  /** What only one of the runs has, as it reads after "with": "fencing". */
  readonly name: string
  /** True if the second run has the mechanism or setting, and the user's run does not. */
  readonly isRestored: boolean
  /** When it loses the mechanism, if that is after time 0. Until then, it is identical to the user's run. */
  readonly removedAt?: Millis
}

/** Returns the lab with another declaration of what is compared. */
export const redeclare = (lab: AnyLab, changes: Partial<Without>): AnyLab =>
  ({ ...lab, play: { ...lab.play, without: { ...lab.play!.without, ...changes } } }) as AnyLab

/**
 * Keeps the mechanism until `at`, so that what happens then meets the same state in both runs. A design, or a setting
 * that restarts the run, cannot change on the way, and is taken away from time 0.
 */
export function removeMechanism(lab: AnyLab, scenario: Scenario, at: Millis, to: Millis): SecondRun {
  const { act, name } = lab.play!.without
  const whole = withoutMechanism(scenario, lab, to)
  const run = { scenario: whole, name: name(paramsAt(lab, scenario, to) as never), isRestored: false }
  if (at === 0 || designOf(whole.params) !== designOf(scenario.params)) return run
  const isEarlier = (each: { readonly at: Millis }): boolean => each.at < at
  const [own, off] = [scenario, whole].map((each) => paramsAt(lab, { ...each, acts: each.acts.filter(isEarlier) }, at))
  const changed = listChanged(own!, off!)
  if (changed.some((key) => lab.params[key].restarts || lab.params[key].replays)) return run
  const removal = [
    ...(changed.length > 0 ? [{ at, set: Object.fromEntries(changed.map((key) => [key, off![key]!])) }] : []),
    ...(act ? [{ at, do: act }] : []),
  ]
  const acts = [...scenario.acts.filter(isEarlier), ...removal, ...whole.acts.filter((each) => !isEarlier(each))]
  return { ...run, scenario: { ...scenario, acts }, removedAt: at }
}

/** Returns the lab as if a further mechanism were its main one. */
export function focusOn(lab: AnyLab, { gain, hint, name, set }: Removable): AnyLab {
  const { furtherGains, terms } = lab.play!.without as Without
  const without: Without = {
    label: () => `Without ${name}`,
    name: () => name,
    set: () => set,
    hint: () => hint,
    gains: { [gain]: furtherGains![gain]! },
    prices: {},
    ...(terms && { terms }),
  }
  return { ...lab, play: { ...lab.play, without } } as AnyLab
}

/** Holds settings at other values for the whole run, together with those that they push along. */
function hold(lab: AnyLab, scenario: Scenario, params: ParamValues, set: ParamValues): Scenario {
  const bounded = applyDependentBounds(lab.params, { ...params, ...set })
  const pushed = listChanged(params, bounded).map((key) => [key, bounded[key]!])
  return withSettings(scenario, { ...set, ...Object.fromEntries(pushed) })
}

/** Turns the mechanism back on for the whole run, with the values that the run began with if the user changed them. */
export function restoreMechanism(lab: AnyLab, scenario: Scenario, to: Millis): SecondRun {
  const { name, omittedActs = [], set } = lab.play!.without
  const params = paramsAt(lab, scenario, to)
  const usual = presetScenario(lab, PLAY).params
  const offered = (lab.play!.off?.(params as never) as { readonly set?: ParamValues } | undefined)?.set
  const on = offered ?? Object.fromEntries(Object.keys(set(params as never)).map((key) => [key, usual[key]!]))
  const acts = scenario.acts.filter((act) => !omittedActs.includes(act.do ?? ''))
  const earlier = Object.keys(on).flatMap((key) =>
    scenario.params[key] === params[key] ? [] : [[key, scenario.params[key]!]],
  )
  const restored = hold(lab, { ...scenario, acts }, params, { ...on, ...Object.fromEntries(earlier) })
  return { scenario: restored, name: name(paramsAt(lab, restored, to) as never), isRestored: true }
}

/** Restores the setting that decided an incident. Returns undefined if the run has always had Play's value for it. */
export function restoreSetting(lab: AnyLab, scenario: Scenario, to: Millis, set: ParamValues): SecondRun | undefined {
  const usual = presetScenario(lab, PLAY).params
  const stages = [0, ...scenario.acts.flatMap(({ at }) => (at <= to ? at : []))].map((at) =>
    paramsAt(lab, scenario, at),
  )
  const isChosen = (params: ParamValues) => (key: string) => params[key] !== usual[key] && params[key] !== set[key]
  const params = stages.findLast((each) => Object.keys(set).some(isChosen(each)))
  if (!params) return undefined
  const names = listChanged(params, set).map((key) => nameSetting(lab, key, set[key]!))
  return { scenario: hold(lab, scenario, params, set), name: names.join(' and '), isRestored: true }
}
