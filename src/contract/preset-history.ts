// Looks up a lab's presets and defaults as they were in earlier format versions. Stored links and files omit those
// values, so they need them to run as before.
import type { AnyLab } from './lab.ts'
import type { ParamValues } from './param.ts'
import type { EarlierInputs, PlannedAct, PresetInputs } from './preset.ts'

/**
 * Lists the changes to presets and defaults since a format version, each with the values that it replaced. The newest
 * comes first, so that applying them in order ends with that version's values. Without a version, the list is empty.
 */
export const listChangesSince = ({ presetHistory = [] }: AnyLab, version = Infinity): readonly EarlierInputs[] =>
  presetHistory.filter(({ until }) => until >= version).sort((a, b) => b.until - a.until)

/** Returns the old defaults, as of a format version, of the parameters whose default has changed since. */
export const getEarlierDefaults = (lab: AnyLab, version: number | undefined): ParamValues =>
  Object.assign({}, ...listChangesSince(lab, version).map(({ defaults }) => defaults))

/**
 * Returns a preset's seed, parameters and acts as of a format version, by default the current one. An unknown key
 * selects the first preset.
 */
export function getPresetInputs(lab: AnyLab, key: string | undefined, version?: number): PresetInputs | undefined {
  const changes = listChangesSince(lab, version)
  const find = (wanted: string | undefined) => lab.presets.find((preset) => preset.key === wanted)
  const preset = find(key) ?? find(changes.findLast(({ firstPreset }) => firstPreset)?.firstPreset) ?? lab.presets[0]
  if (!preset) return undefined
  const earlier: Partial<PresetInputs> = Object.assign({}, ...changes.map(({ presets }) => presets?.[preset.key]))
  return {
    seed: earlier.seed ?? preset.seed,
    params: earlier.params ?? (preset.params as ParamValues),
    // This is a getter because reading the acts of a builder's preset compiles its system, which is slow.
    get acts() {
      if (changes.length === 0) return preset.acts
      return (earlier.acts ?? preset.acts).map((act) => changes.reduceRight(withEarlierActDefaults, act))
    },
  }
}

/** Fills in the arguments and settings that an act omits, using the defaults of an earlier format version. */
export function withEarlierActDefaults(act: PlannedAct, { acts = {} }: EarlierInputs): PlannedAct {
  const earlier = act.do !== undefined && Object.hasOwn(acts, act.do) ? acts[act.do] : undefined
  return {
    ...act,
    ...(earlier?.with && { with: { ...earlier.with, ...act.with } }),
    ...(earlier?.set && { set: { ...earlier.set, ...act.set } }),
  }
}

/** Lists the acts that the lab's presets scheduled as of a format version. */
export const listPresetActs = (lab: AnyLab, version: number | undefined): readonly PlannedAct[] =>
  lab.presets.flatMap(({ key }) => getPresetInputs(lab, key, version)!.acts)
