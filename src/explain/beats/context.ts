import { formatParamValue, qualifiedLabel } from '../../contract/display/text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Trouble } from '../account/troubles.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat } from './action-beat.ts'

const RETURN = 'That passed, but trouble returned.'
const EARLIER_TROUBLE = 'The run had shown trouble even before any action.'

/** Adds a sentence to a beat, if it fits. It takes the place of what an action's control stands for. */
function addSentence(beats: readonly Beat[], index: number, sentence: string): readonly Beat[] | undefined {
  const beat = beats[index]
  const text = beat && `${beat.role === 'action' ? beat.title : beat.text} ${sentence}`
  return text && fitsBeat(text) ? beats.with(index, { ...beat, text }) : undefined
}

/** Says so if the run recovered between a beat and the one before it, which would otherwise read as its cause. */
function markReturn(beat: Beat, previous: Beat | undefined, troubles: readonly Trouble[]): Beat {
  if (!previous || previous.role === 'action' || previous.tone === 'fine') return beat
  const hasRecovered = troubles.some(
    ({ end }, index) =>
      end && end.time > previous.position.time && (troubles[index + 1]?.start.time ?? Infinity) <= beat.position.time,
  )
  const text = `${RETURN} ${beat.text}`
  return hasRecovered && beat.role !== 'action' && beat.tone !== 'plain' && beat.tone !== 'fine' && fitsBeat(text)
    ? { ...beat, text }
    : beat
}

/** Adds what a story's order would otherwise hide: earlier trouble, a lull and a lasting fault. */
export function addContext(
  lab: AnyLab,
  chosen: readonly Beat[],
  actions: readonly Action[],
  { hadTrouble, harm, lasting }: IncidentAccount,
): readonly Beat[] {
  const beats = chosen.map((beat, index) => markReturn(beat, chosen[index - 1], harm?.troubles ?? []))
  const opened = (hadTrouble && beats[0]?.role === 'action' && addSentence(beats, 0, EARLIER_TROUBLE)) || beats
  // The latest action needs no reminder.
  const fault = lasting.findLast(({ control }) => control !== actions.at(-1)?.control)?.values
  if (!fault) return opened
  const param = lab.params[fault.setting]
  const reminder = `“${qualifiedLabel(param)}” is still ${formatParamValue(param, fault.last)}.`
  const lastAction = beats.findLastIndex(({ role }) => role === 'action')
  return addSentence(opened, beats.length - 1, reminder) ?? addSentence(opened, lastAction, reminder) ?? opened
}
