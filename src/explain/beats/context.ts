import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat } from './action-beat.ts'

const EARLIER_TROUBLE = 'The run had shown trouble even before any action.'

/** Adds a sentence to a beat, if it fits. It takes the place of what an action's control stands for. */
function addSentence(beats: readonly Beat[], index: number, sentence: string): readonly Beat[] | undefined {
  const beat = beats[index]
  const text = beat && `${beat.role === 'action' ? beat.title : beat.text} ${sentence}`
  return text && fitsBeat(text) ? beats.with(index, { ...beat, text }) : undefined
}

/** Adds the circumstances without which a story's order would suggest a wrong cause: earlier trouble, and a lasting fault. */
export function addContext(
  lab: AnyLab,
  beats: readonly Beat[],
  actions: readonly Action[],
  { hadTrouble, lasting }: IncidentAccount,
): readonly Beat[] {
  const opened = (hadTrouble && beats[0]?.role === 'action' && addSentence(beats, 0, EARLIER_TROUBLE)) || beats
  // The latest action needs no reminder.
  const fault = lasting.findLast(({ control }) => control !== actions.at(-1)?.control)?.values
  if (!fault) return opened
  const param = lab.params[fault.setting]
  const reminder = `“${qualifiedLabel(param)}” is still ${formatParamValue(param, fault.last)}.`
  const lastAction = beats.findLastIndex(({ role }) => role === 'action')
  return addSentence(opened, beats.length - 1, reminder) ?? addSentence(opened, lastAction, reminder) ?? opened
}
