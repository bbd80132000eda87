import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Episode } from '../../scenario/episodes.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Sighting } from '../account/observe.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat } from './action-beat.ts'

const RECOVERY_SENTENCE = 'The run had recovered.'
const UNRELATED_SENTENCE = 'That was not the cause of the next event.'
const EARLIER_TROUBLE_SENTENCES = {
  trouble: 'The run had shown trouble even before any action.',
  incident: 'This leaves out an earlier incident, except in the final totals.',
} as const

/** Adds a sentence to a beat, if it fits. It takes the place of what an action's control stands for. */
function addSentence(beats: readonly Beat[], index: number, sentence: string): readonly Beat[] | undefined {
  const beat = beats[index]
  const text = beat && `${beat.role === 'action' ? beat.title : beat.text} ${sentence}`
  return text && fitsBeat(text) ? beats.with(index, { ...beat, text }) : undefined
}

/** Puts a recovery that has no beat before the action that followed it. `next` is the action after that one. */
function addRecovery(
  beats: readonly Beat[],
  previous: Action,
  action: Action,
  next: Action | undefined,
): readonly Beat[] {
  const findFirstFrom = (each: Action): number =>
    beats.findIndex(({ position }) => comparePositions(position, each.positions[0]!) >= 0)
  const index = findFirstFrom(action)
  const beat = beats[index]
  const isOwnBeat =
    beat?.role === 'action' && index > findFirstFrom(previous) && !(next && findFirstFrom(next) === index)
  if (!isOwnBeat || beats.slice(0, index).findLast(({ tone }) => tone !== 'plain')?.tone === 'fine') return beats
  const text = [beat.text, beat.title].map((each) => `${RECOVERY_SENTENCE} ${each}`).find(fitsBeat)
  return text ? beats.with(index, { ...beat, text }) : beats
}

const labelOf = (lab: AnyLab, { control, kind }: Episode): string =>
  `“${kind === 'setting' ? qualifiedLabel(lab.params[control]) : lab.acts[control]!.label}”`

function tellLasting(lab: AnyLab, fault: Episode): string {
  const { control, kind, values } = fault
  return kind === 'setting'
    ? `${labelOf(lab, fault)} is still ${formatParamValue(lab.params[control], values!.last)}.`
    : `${labelOf(lab, fault)} is still in effect.`
}

/** Adds what a story's order would otherwise hide: earlier trouble, a recovery, a bystander and a lasting fault. */
export function addContext(
  lab: AnyLab,
  chosen: readonly Beat[],
  actions: readonly Action[],
  { bystanders, lasting, observed, phases, preceded }: IncidentAccount,
): readonly Beat[] {
  let beats = chosen
  /** Adds a sentence to the first of some beats that has room. */
  function add(sentence: string, ...indices: readonly number[]): void {
    beats = indices.map((index) => addSentence(beats, index, sentence)).find(Boolean) ?? beats
  }
  /** Returns the index of the beat that tells only actions, and that ends with this one. */
  const findBeat = (action: Action | undefined): number =>
    chosen.findIndex(({ position }) => action?.positions.includes(position))
  for (const { gesture, unrelated } of phases.slice(1)) {
    const told = findBeat(actions[gesture])
    const isNext = ({ beat, isRecovery }: Sighting): boolean =>
      !isRecovery && beat.position === chosen[told + 1]?.position
    const isAlone = told > 0 && comparePositions(chosen[told - 1]!.position, actions[gesture - 1]!.positions[0]!) >= 0
    // Of a fault, the sentence would suggest that it did no harm later either.
    if (isAlone && actions[gesture]!.kind === 'tuning' && unrelated.some(isNext)) add(UNRELATED_SENTENCE, told)
  }
  for (const each of bystanders) {
    const uses = actions.filter(({ control }) => control === each.control)
    add(`A replay shows that ${labelOf(lab, each)} added little to the harm.`, ...uses.map(findBeat))
  }
  const { title, tone = 'fine' } = observed?.opening ?? {}
  const isNamed = preceded === 'trouble' && tone !== 'fine' && tone !== 'idle'
  if (preceded && beats[0]?.role === 'action')
    add(isNamed ? `Even before any action: ${title}` : EARLIER_TROUBLE_SENTENCES[preceded], 0)
  const latest = actions.at(-1)
  const isHealthy = beats.at(-1)?.tone === 'fine'
  const seemsOver = ({ control, kind }: Episode): boolean =>
    isHealthy || (control !== latest?.control && (kind === 'setting' || latest?.kind === 'back'))
  const fault = lasting.findLast(seemsOver)
  const lastAction = fault?.control === latest?.control ? -1 : beats.findLastIndex(({ role }) => role === 'action')
  if (fault) add(tellLasting(lab, fault), beats.length - 1, lastAction)
  for (const { followsRecovery, gesture } of phases)
    if (followsRecovery) beats = addRecovery(beats, actions[gesture - 1]!, actions[gesture]!, actions[gesture + 1])
  return beats
}
