import { searchBreadthFirst } from '../../../../../base/graph.ts'
import {
  findVariablePhrases,
  readClause,
  sayClause,
  startPhrase,
} from '../../../../../contract/design/design-wording.ts'
import { draftArrow, type TransitionDraft, titleOf } from './drafts.ts'
import { type EditedDesign, findTimerVariable, type Sentence } from './sentence.ts'

/** The action that gives a timer's variable its first value, as source text and in words. */
interface Setter {
  readonly variable: string
  readonly action: string
  readonly words: string
}

/** Returns the action that a sentence's timer needs, if nothing assigns the timer's variable yet. */
export function findMissingSetter({ slot, parts }: EditedDesign, { trigger, actions }: Sentence): Setter | undefined {
  const variable = findTimerVariable(trigger ?? '', slot)
  if (variable === undefined || parts.variables.some(({ name }) => name === variable)) return undefined
  if (actions.some((action) => action.startsWith(`${variable} `))) return undefined
  const action = startPhrase(findVariablePhrases(variable, slot.wording).set!.key)
  return { variable, action, words: sayClause(readClause(action, slot.wording.actions)!) }
}

/** Adds that action to the arrow by which the timer's state is first entered, if it has one, and says so. */
export function draftSetter(
  design: EditedDesign,
  { from, old, sentence }: TransitionDraft,
): { readonly draft: TransitionDraft; readonly remark: string } | undefined {
  const setter = findMissingSetter(design, sentence)
  const { parts } = design
  if (!setter || parts.kind !== 'states') return undefined
  const leaving = (name: string) => parts.arrows.filter((arrow) => arrow.from === name && arrow !== old)
  const initial = parts.nodes.filter(({ isInitial }) => isInitial).map(({ name }) => name)
  const entry = [...searchBreadthFirst(initial, (name) => leaving(name).map(({ to }) => to))]
    .flatMap(leaving)
    .find(({ rule, to }) => rule && to === from)
  if (!entry) return undefined
  const draft = draftArrow(design, parts.arrows.indexOf(entry)) as TransitionDraft
  return {
    draft: { ...draft, sentence: { ...draft.sentence, actions: [...draft.sentence.actions, setter.action] } },
    remark:
      `No arrow sets the variable “${setter.variable}” yet, so this also adds “${setter.words}” to the arrow from ` +
      `${titleOf(design, entry.from)} to ${titleOf(design, from)}.`,
  }
}

/** Says what else an arrow's edit does to a variable, or what a variable that it mentions still lacks in `edited`. */
export function describeVariable(
  design: EditedDesign,
  draft: TransitionDraft,
  edited: EditedDesign,
): string | undefined {
  const { trigger = '', conditions, actions } = draft.sentence
  const words = [trigger, ...conditions, ...actions].flatMap((clause) => clause.split(/\W+/))
  return (
    draftSetter(design, draft)?.remark ??
    design.slot.review(edited.text).diagnostics.find(({ variable }) => variable && words.includes(variable))?.message
  )
}
