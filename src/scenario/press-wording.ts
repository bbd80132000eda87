import type { AnyLab } from '../contract/lab.ts'
import { argumentsOf, findDurationArgument } from './controls.ts'
import { type Played, readSettingsBefore } from './episode-text.ts'
import { pressButton } from './play-faults.ts'

/** Lists the arguments in which an act differs from a press of its button. */
function listChangedArguments(lab: AnyLab, played: Played, index: number): readonly string[] {
  const act = played.acts[index]!
  const usual = argumentsOf(lab, { at: 0, ...pressButton(lab, act.do!, readSettingsBefore(lab, played, index)) })
  const args = argumentsOf(lab, act)
  return Object.keys(args).filter((name) => args[name] !== usual[name])
}

/** Returns a button's declared phrases for explaining a press, unless unusual arguments make them inaccurate. */
export function findPressWording(lab: AnyLab, played: Played, index: number) {
  const act = played.acts[index]!
  const declared = lab.acts[act.do!]!
  const changed = listChangedArguments(lab, played, index)
  const unusual = changed.filter((name) => name !== findDurationArgument(lab, act.do!))
  const [argument = ''] = unusual
  const target = argumentsOf(lab, act)[argument]!
  const isAimed = unusual.length === 1 && target !== declared.args?.[argument]?.default
  const aimed = isAimed ? declared.aimedAt?.[argument]?.(target) : undefined
  const { done, happened, meaning, object } = { ...declared, ...aimed }
  if (!done || !happened || (unusual.length > 0 && !aimed)) return undefined
  // Omit the meaning if the duration has changed, because it may quote the default.
  return { done, happened, meaning: changed.length > unusual.length ? undefined : meaning, object }
}
