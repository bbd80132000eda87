import type { Millis } from '../base/units.ts'
import { labOf, needsOf, specOf } from '../contract/derive.ts'
import { DESIGN } from '../contract/design/design-slot.ts'
import type { AnyLab } from '../contract/lab.ts'
import { defaults, type Param, type ParamValues } from '../contract/param.ts'
import { PLAY } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'
import { getEarlierDefaults, getPresetInputs, listChangesSince } from '../contract/preset-history.ts'
import { asSystem } from '../contract/system/lab.ts'
import type { Position } from '../sim/model.ts'
import { serializeActs } from './act-text.ts'

/** The complete input of a run. The same scenario gives bit-identical results on every platform. */
export interface Scenario {
  readonly lab: string
  /** The lab's behaviour version when the scenario was created. */
  readonly semantics: number
  /**
   * The format version whose presets and defaults the scenario began from, if they have changed since. It does not
   * affect the run, but distinguishes the values that somebody chose from those that a preset supplied.
   */
  readonly presetVersion?: number | undefined
  /** A whole number from 0 to 2⁵³ − 1. */
  readonly seed: number
  /** Includes parameters at their default values, because defaults may change. */
  readonly params: ParamValues
  /** Sorted by time. */
  readonly acts: readonly PlannedAct[]
}

/** How a scenario is measured over many runs. */
export interface TrialConfig {
  /** Number of consecutive seeds, starting at the scenario's seed. */
  readonly seeds: number
  /** The length of each run. */
  readonly until: Millis
  /** Applies settings that the user changed during the run from time 0 instead. */
  readonly fromStart: boolean
}

/** The run that a comparison shows beside the user's. `resolveOtherRun` derives its scenario and its title. */
export type OtherRun =
  /** It lacks the mechanism, or the `part` with this gain. With `from`, it is the user's run until that time. */
  | { readonly kind: 'without'; readonly part?: string | undefined; readonly from?: Millis | undefined }
  /** It has the mechanism that is off in the user's run. */
  | { readonly kind: 'restored' }
  /** It lacks the episode with this key or, with `onlyEnd`, just the acts that reduce or end it. */
  | { readonly kind: 'action'; readonly episode: string; readonly onlyEnd?: true | undefined }
  /** The episode with this key, and each repetition, has this value of an `argument`. Without one, it lasts so long. */
  | {
      readonly kind: 'resized'
      readonly episode: string
      readonly argument?: string | undefined
      readonly value: number
    }
  /** The compared run uses these settings, or this design, from time 0. The page shows the trade-off for `setting`. */
  | { readonly kind: 'settings'; readonly overrides: ParamValues; readonly setting?: string | undefined }

/** The goals, trial and comparison attached to a scenario. They do not affect the run. */
export interface GoalsAndComparison {
  /** Probe conditions in the format of `serializeCondition`. */
  readonly goals?: readonly string[] | undefined
  readonly trial?: TrialConfig | undefined
  readonly otherRun?: OtherRun | undefined
}

/** Returns the settings in which the compared run differs from the user's, if the comparison is one of settings. */
export const getOverrides = ({ otherRun }: GoalsAndComparison): ParamValues | undefined =>
  otherRun?.kind === 'settings' ? otherRun.overrides : undefined

/** Whether the run to compare with has the lab's main mechanism switched off from start to end. */
export const isWithoutMechanism = (other: OtherRun): boolean => other.kind === 'without' && !other.part && !other.from

/** The content of a link or file: a scenario with its position, breakpoints, goals, trial and comparison. */
export interface SharedScenario extends GoalsAndComparison {
  readonly scenario: Scenario
  readonly position?: Position
  /** Pause conditions in the format of `serializeCondition`. */
  readonly breakpoints: readonly string[]
}

/**
 * Builds a preset's scenario by applying its parameters and acts to the lab's defaults, both as of the format version
 * `presetVersion`. Without one, they are today's.
 */
export function presetScenario(lab: AnyLab, key?: string, presetVersion?: number): Scenario {
  const preset = getPresetInputs(lab, key, presetVersion)
  const active = labOf(lab, preset?.params ?? {})
  return {
    lab: lab.id,
    semantics: lab.semantics,
    ...presetVersionField(lab, presetVersion),
    seed: preset?.seed ?? 1,
    params: { ...defaults(active.params), ...getEarlierDefaults(lab, presetVersion), ...preset?.params },
    acts: preset?.acts ?? [],
  }
}

/**
 * Returns a scenario's `presetVersion` field, which is omitted if no preset or default has changed since that version.
 */
export const presetVersionField = (lab: AnyLab, presetVersion: number | undefined): Pick<Scenario, 'presetVersion'> =>
  listChangesSince(lab, presetVersion).length > 0 ? { presetVersion } : {}

/**
 * Returns the Play preset's settings as of the format version that a run began in. Any difference from them is a change
 * by the user.
 */
export const getPlayParams = (lab: AnyLab, { presetVersion }: Pick<Scenario, 'presetVersion'>): ParamValues =>
  presetScenario(lab, PLAY, presetVersion).params

/** Builds the scenario that a derived lab's specification describes, with its values and scheduled faults. */
export const specScenario = (lab: AnyLab): Scenario => ({
  lab: lab.id,
  semantics: lab.semantics,
  seed: 1,
  params: defaults(lab.params) as Scenario['params'],
  acts: asSystem(lab)?.plannedActs ?? [],
})

/** Applies settings from time 0 and removes any later changes to them, except those in `kept`. */
export function withSettings(
  scenario: Scenario,
  settings: Scenario['params'],
  kept: readonly PlannedAct[] = [],
): Scenario {
  const acts = scenario.acts.flatMap((act) => {
    if (act.set === undefined || kept.some((other) => isSameAct(act, other))) return [act]
    const retained = Object.entries(act.set).filter(([name]) => !Object.hasOwn(settings, name))
    return act.do === undefined && retained.length === 0 ? [] : [{ ...act, set: Object.fromEntries(retained) }]
  })
  return { ...scenario, params: { ...scenario.params, ...settings }, acts }
}

/**
 * Removes an act's changes to the settings for which `isFixed` holds. The whole act is dropped if its button itself
 * sets one of them.
 */
export function withoutChanges(
  lab: AnyLab,
  act: PlannedAct,
  isFixed: (name: string) => boolean,
): readonly PlannedAct[] {
  if (Object.keys(lab.acts[act.do ?? '']?.sets ?? {}).some(isFixed)) return []
  const changes = Object.entries(act.set ?? {})
  const retained = changes.filter(([name]) => !isFixed(name))
  if (retained.length === changes.length) return [act]
  return act.do === undefined && retained.length === 0 ? [] : [{ ...act, set: Object.fromEntries(retained) }]
}

/** Returns the acts stably sorted by time. */
export const sortActs = (acts: readonly PlannedAct[]): readonly PlannedAct[] => [...acts].sort((a, b) => a.at - b.at)

/** Whether two acts have the same time and content. */
export const isSameAct = (a: PlannedAct, b: PlannedAct): boolean =>
  a.at === b.at && serializeActs([a]) === serializeActs([b])

/**
 * Returns the key of the preset whose seed, parameters and acts the scenario contains, if any. If several match, the
 * one with the most acts wins.
 */
export function findMatchingPreset(lab: AnyLab, scenario: Scenario): string | undefined {
  const found = listPresetsOfSpec(lab, scenario).filter(
    ([, preset]) =>
      preset.seed === scenario.seed &&
      Object.entries(preset.params).every(
        ([name, value]) => scenario.params[name] === value || lab.params[name]?.replays,
      ) &&
      preset.acts.every((act) => scenario.acts.some((other) => isSameAct(act, other))),
  )
  return found.sort(([, a], [, b]) => b.acts.length - a.acts.length)[0]?.[0]
}

/**
 * Lists the presets from which a scenario could have begun, as of its `presetVersion`. Presets of other builder systems
 * are skipped, because building their scenarios would compile those systems.
 */
export const listPresetsOfSpec = (
  lab: AnyLab,
  { params, presetVersion }: Scenario,
): readonly (readonly [key: string, preset: Scenario])[] =>
  lab.presets
    .filter(({ key }) => specOf(getPresetInputs(lab, key, presetVersion)!.params) === specOf(params))
    .map(({ key }) => [key, presetScenario(lab, key, presetVersion)])

/**
 * Installs a design, applies its required settings, and points faults at its node. An empty string removes the design.
 */
export function withDesign(lab: AnyLab, scenario: Scenario, design: string): Scenario {
  const { [DESIGN]: before, ...params } = scenario.params
  if (design === '') return { ...scenario, params }
  const designSlot = lab.designSlot?.selectedBy(design)
  const acts = scenario.acts.map((act) => {
    const targetArgs = before ? undefined : designSlot?.actTargets[act.do ?? '']
    return targetArgs ? { ...act, with: { ...act.with, ...targetArgs } } : act
  })
  return withSettings({ ...scenario, acts }, { ...needsOf(lab, design), [DESIGN]: design })
}

/**
 * Returns what remains of the acts after a new one: all but the later changes of the settings that it has moved,
 * unless `kept`.
 */
export const listActsAfter = (
  acts: readonly PlannedAct[],
  added: PlannedAct,
  kept: readonly PlannedAct[] = [],
): readonly PlannedAct[] =>
  acts.flatMap((act) => {
    if (act.at <= added.at) return []
    if (added.do !== undefined || act.do !== undefined || kept.some((other) => isSameAct(act, other))) return [act]
    const others = Object.entries(act.set ?? {}).filter(([name]) => !Object.hasOwn(added.set ?? {}, name))
    return others.length > 0 ? [{ ...act, set: Object.fromEntries(others) }] : []
  })

/**
 * Adds an act as an action does. Later acts stay, so that a new value meets the same faults, unless they would replace
 * it.
 */
export const withAct = (acts: readonly PlannedAct[], added: PlannedAct): readonly PlannedAct[] => [
  ...acts.filter(({ at }) => at <= added.at),
  added,
  ...listActsAfter(acts, added),
]

/** Whether a setting belongs to the mechanism, and does more than select what is observed. */
export function isTunable({ params }: AnyLab, name: string): boolean {
  const param: Param | undefined = Object.hasOwn(params, name) ? params[name] : undefined
  return param?.group === 'mechanism' && !param.replays && param.kind !== 'spec' && param.kind !== 'trace'
}
