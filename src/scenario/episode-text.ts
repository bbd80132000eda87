import { capitalize } from '../base/units.ts'
import { formatParamValue, markerLabel, qualifiedLabel } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import {
  applyDependentBounds,
  getParam,
  hasDependentBounds,
  type ParamValue,
  type ParamValues,
} from '../contract/param.ts'
import { findMovedSetting, trackDistance } from './controls.ts'
import type { Episode } from './episodes.ts'
import type { Scenario } from './scenario.ts'

export type Played = Pick<Scenario, 'acts' | 'params' | 'presetVersion'>

/** Returns the short name of an episode's band: "Backend down", or "Connection errors 100%" with a slider's extreme. */
export function nameEpisode(lab: AnyLab, scenario: Played, episode: Episode): string {
  const { control, kind, peak, start, values } = episode
  if (kind === 'button' || !values) {
    const marker = markerLabel(lab, scenario.acts[peak]!, scenario.params)
    // The name of a user's service keeps its case.
    return lab.acts[control]?.scope === undefined ? capitalize(marker) : marker
  }
  const param = getParam(lab, control)
  const selectsStrategy = Object.values(lab.probes).some(({ selectedBy }) => selectedBy === control)
  if (selectsStrategy || (param.kind === 'switch' && param.markers))
    return capitalize(markerLabel(lab, { at: start, set: { [control]: values.extreme } }, scenario.params))
  // The label may be the unit too: "Workers 48", and not "Workers 48 workers".
  const isUnit = param.kind === 'number' && param.unit === param.label.toLowerCase()
  const value = formatParamValue(isUnit ? { ...param, unit: '' } : param, values.extreme)
  return `${qualifiedLabel(param)}${param.kind === 'choice' ? ':' : ''} ${value}`
}

/**
 * Returns the settings that the controls showed before an act. Unlike `paramsAt`, it is cheap enough for each line of a
 * list.
 */
export function readSettingsBefore(lab: AnyLab, { acts, params }: Played, index: number): ParamValues {
  const chosen = { ...params }
  for (const act of acts.slice(0, index)) Object.assign(chosen, act.do && lab.acts[act.do]?.sets, act.set)
  return applyDependentBounds(lab.params, chosen)
}

/** Whether a setting is hidden, and so unused, just before an action. An explanation must then not claim an effect. */
export const isHiddenBefore = (lab: AnyLab, played: Played, index: number, setting: string): boolean =>
  getParam(lab, setting).shownWhen?.(readSettingsBefore(lab, played, index)) === false

/** How far some acts took a setting, and where they left it. */
export interface SettingMovement {
  readonly setting: string
  readonly from: ParamValue
  readonly extreme: ParamValue
  readonly last: ParamValue
}

/**
 * Lists what some acts of one control did: first to its own setting, and then to others that did not just follow from
 * it.
 */
export function listSettingMovements(
  lab: AnyLab,
  played: Played,
  indices: readonly number[],
): readonly SettingMovement[] {
  const { acts } = played
  const before = readSettingsBefore(lab, played, indices[0]!)
  const { set = {} } = acts[indices[0]!]!
  const moved = findMovedSetting(lab, set, before)
  if (moved === undefined) return []
  const isDeliberate = (name: string): boolean =>
    getParam(lab, moved).kind !== 'choice' && set[name] !== before[name] && !hasDependentBounds(getParam(lab, name))
  return [...new Set([moved, ...Object.keys(set).filter(isDeliberate)])].map((setting) => {
    const param = getParam(lab, setting)
    const from = before[setting] ?? param.default
    const values = indices.flatMap((index) => acts[index]!.set?.[setting] ?? [])
    const reach = (value: ParamValue): number => Math.abs(trackDistance(param, from, value))
    const extreme = values.reduce((farthest, value) => (reach(value) >= reach(farthest) ? value : farthest))
    return { setting, from, extreme, last: values.at(-1)! }
  })
}
