import { capitalize } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { Action } from '../incident/actions.ts'
import { comparePositions } from '../position-order.ts'
import type { Beat } from '../types.ts'

const MAX_WORDS = 25
const MAX_NUMBERS = 3

/** The ways to word one action of the user in the walkthrough of an incident. */
export interface ActionWording {
  /** The action without naming who did it, for a chapter's heading: "the backend went down". */
  readonly happened: string
  /** The action, addressed to the reader if they did it: "you took the backend down". */
  readonly done: string
  /** The wording for a drag that is still under way: "you began raising “Load” to 40/s". */
  readonly begun: string
  /** What the action's slider or button stands for: "That is how often users call the backend." */
  readonly meaning: string | undefined
  readonly object: string | undefined
}

/**
 * Whether a text fits one step of the walkthrough: 25 words and three numbers. `1,000.5` and `01:02.5` each count as
 * one number, and the 3 of `n3` as none.
 */
export const fitsBeat = (text: string): boolean =>
  text.split(/\s+/).length <= MAX_WORDS && (text.match(/\b\d[\d.,:]*/g) ?? []).length <= MAX_NUMBERS

export const isCalm = ({ tone }: Beat): boolean => tone === 'fine' || tone === 'idle'

/** Appends each of the further sentences to the first, if the text then still fits one step of the walkthrough. */
export const appendFitting = (first: string, ...further: readonly (string | undefined)[]): string =>
  further.reduce<string>((text, next) => (next && fitsBeat(`${text} ${next}`) ? `${text} ${next}` : text), first)

/**
 * Builds the walkthrough's step for an action, with its circumstances: `You made a pod hang. Still in force: “Database
 * down”.` A drag that is still under way at the `next` step reads `You began raising “Arrival rate” to 9/s.`
 */
export function tellAction(
  { positions }: Pick<Action, 'positions'>,
  { begun, done, meaning, object }: ActionWording,
  next?: Position,
  circumstances: readonly (string | undefined)[] = [],
): Beat {
  const position = positions.findLast((each) => !next || comparePositions(each, next) <= 0) ?? positions[0]!
  const title = `${capitalize(position === positions.at(-1) ? done : begun)}.`
  // The control's explanation can begin with “It”, so it follows the action directly. It is the first to be cut.
  const full = [title, meaning, ...circumstances].filter(Boolean).join(' ')
  const text = fitsBeat(full) ? full : appendFitting(title, ...circumstances)
  return { role: 'action', position, tone: 'plain', title, text, object, row: 'actions' }
}
