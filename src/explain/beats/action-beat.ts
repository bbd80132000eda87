import { capitalize } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { Gesture } from '../account/gestures.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'

const MAX_WORDS = 25
const MAX_NUMBERS = 3

/** A gesture with its words. */
export interface Action extends Gesture {
  /** Whether its clauses need "you" before them. */
  readonly isYours: boolean
  /**
   * What was done: in full, or while a drag is still under way. The `further` forms directly follow a use of the same
   * control. `later` names no direction, and follows uses that the story leaves out.
   */
  readonly clauses: Readonly<Record<'whole' | 'begun' | 'further' | 'furtherBegun' | 'later', string>>
  readonly meaning: string | undefined
  readonly object: string | undefined
}

/** Whether a text is short enough for a beat. */
export const fitsBeat = (text: string): boolean =>
  text.split(/\s+/).length <= MAX_WORDS && (text.match(/\b\d[\d.,]*/g) ?? []).length <= MAX_NUMBERS

const meaningOf = (actions: readonly Action[]): string =>
  (actions.every(({ control }) => control === actions[0]!.control) ? actions[0]! : actions.at(-1)!).meaning ?? ''

/** Whether the beat of these actions has room to say what their control stands for. */
export const keepsMeaning = (actions: readonly Action[]): boolean =>
  fitsBeat(`${tellActions(actions, undefined).title} ${meaningOf(actions)}`.trim())

/**
 * Tells successive actions as one beat. A drag that is still under way at the `next` beat is told as begun. `story` has all
 * the actions that are told, in order.
 */
export function tellActions(actions: readonly Action[], next: Position | undefined, story = actions): Beat {
  const last = actions.at(-1)!
  const position = last.positions.findLast((each) => !next || comparePositions(each, next) <= 0) ?? last.positions[0]!
  const phrases = actions.map((action, index) => {
    const { clauses, control, isYours, positions } = action
    const previous = actions[index - 1]
    const lastUse = story.slice(0, story.indexOf(action)).findLast((each) => each.control === control)
    const [usual, begun] =
      previous?.control === control ? [clauses.further, clauses.furtherBegun] : [clauses.whole, clauses.begun]
    const finished = lastUse && lastUse.swing?.last !== action.swing?.from ? clauses.later : usual
    const clause = action === last && position !== positions.at(-1) ? begun : finished
    return isYours && !previous?.isYours ? `you ${clause}` : clause
  })
  const sentence = `${capitalize(phrases.join(', then '))}.`
  const explained = `${sentence} ${meaningOf(actions)}`.trim()
  const text = fitsBeat(explained) ? explained : sentence
  return { role: 'action', position, tone: 'plain', title: sentence, text, object: last.object, row: 'actions' }
}

/** Tells actions and what followed as one beat, at the instant of the latter. That keeps only its title if it is too long. */
export function tellWithEffect(actions: readonly Action[], effect: Beat, story = actions): Beat {
  const done = tellActions(actions, effect.position, story).title
  const title = `${done} ${effect.title}`
  const text = `${done} ${effect.text}`
  return { ...effect, role: 'action', title, text: fitsBeat(text) ? text : title }
}
