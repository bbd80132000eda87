import type { DesignParts, RuleText } from '../../../../../contract/design/design-parts.ts'
import type { DesignSlot } from '../../../../../contract/design/design-slot.ts'
import {
  findVariablePhrases,
  groupActions,
  inflect,
  type Phrases,
  readClause,
  splitGuard,
  splitQuantity,
  startPhrase,
  writeClause,
} from '../../../../../contract/design/design-wording.ts'

/** A design that can run, with its slot and its elements. */
export interface EditedDesign<Parts = DesignParts> {
  readonly slot: Pick<DesignSlot<unknown>, 'question' | 'review' | 'wording' | 'words'>
  readonly text: string
  readonly parts: Parts
}

type Slot = EditedDesign['slot']

/** A rule as the clauses of a sentence, each in source text: "When trigger, if conditions, then actions". */
export interface Sentence {
  /** Undefined until it is chosen. Empty if the first condition alone triggers the rule. */
  readonly trigger: string | undefined
  readonly conditions: readonly string[]
  readonly actions: readonly string[]
  /** The numbers in the label that this sentence gives a meaning, such as `5` and `60 s`. */
  readonly stated?: readonly string[]
}

/** One entry of a menu in a sentence. */
export interface Choice {
  readonly value: string
  readonly label: string
  readonly group?: string
  readonly isDisabled?: boolean
}

export const BLANK_SENTENCE: Sentence = { trigger: undefined, conditions: [], actions: [] }

/** The start of a trigger choice's value, if it stands for a condition. */
export const AS_SOON_AS = 'if '

const ASSIGNMENT = /^(\w+) [-+]?= /

const STATE_TRIGGERS: Phrases = { entry: 'this state is entered', exit: 'this state is left' }

/** Returns a slot's phrases, with those that every slot has. */
export const phrasesOf = ({ wording }: Slot): Slot['wording'] => ({
  ...wording,
  triggers: { ...wording.triggers, 'after {5 s}': 'a timer of {} ends', ...STATE_TRIGGERS },
  conditions: { ...wording.conditions, else: 'no other arrow applies' },
})

export const isDecision = (action: string): boolean => !/=|\+\+|--/.test(action)

/** Groups actions into clauses, and gives each decision its current name. */
export const readActions = (actions: readonly string[], { wording, words }: Slot): readonly string[] =>
  groupActions(actions, wording.actions).map(
    (action) => words.find(({ kind, alias }) => kind === 'answer' && alias === action.toLowerCase())?.text ?? action,
  )

export const readSentence = ({ event, guard, actions }: RuleText, slot: Slot): Sentence => ({
  trigger: event,
  conditions: splitGuard(guard),
  actions: readActions(actions, slot),
})

/** Writes a sentence as a rule. One without an event or a guard fires at once. */
export function writeRule({ trigger = '', conditions, actions }: Sentence): string {
  const guard = conditions.join(' and ') || (trigger === '' ? 'else' : '')
  return [trigger, guard && `[${guard}]`, actions.length > 0 && `/ ${actions.join(', ')}`].filter(Boolean).join(' ')
}

/** Whether the user has emptied one of a sentence's numbers. */
export function lacksNumber({ trigger = '', conditions, actions }: Sentence, slot: Slot): boolean {
  const phrases = phrasesOf(slot)
  const all = { ...phrases.triggers, ...phrases.conditions, ...phrases.actions }
  return [trigger, ...conditions, ...actions].some(
    (source) => splitQuantity(readClause(source, all)?.amount ?? '0')?.number === '',
  )
}

/**
 * Lists phrases as choices. A state machine cannot use one that reads a variable which it never sets, and is told why.
 */
function listChoices({ slot, parts }: EditedDesign, phrases: Phrases, reads: boolean): readonly Choice[] {
  const unset = Object.keys(slot.wording.actions)
    .flatMap((action) => ASSIGNMENT.exec(action)?.[1] ?? [])
    .filter((name) => reads && parts.kind === 'states' && !parts.variables.some((variable) => variable.name === name))
  return Object.entries(phrases).map(([value, words]) => {
    const label = inflect(words).replace('{}', '…')
    const missing = value.split(' ').find((word) => unset.includes(word))
    if (missing === undefined) return { value, label }
    const { change, set } = findVariablePhrases(missing, slot.wording)
    return { value, label: `${label} (first add the action “${(set ?? change)?.words}”)`, isDisabled: true }
  })
}

export const listConditions = (design: EditedDesign): readonly Choice[] =>
  listChoices(design, design.slot.wording.conditions, true)

/** Returns the variable of a timer among the slot's triggers, if one of the slot's actions sets it. */
export function findTimerVariable(trigger: string, { wording }: Slot): string | undefined {
  const name = trigger.replace(/^after /, '')
  const { timer, set } = findVariablePhrases(name, wording)
  return name !== trigger && timer && set ? name : undefined
}

function groupTrigger(trigger: string, slot: Slot): string {
  if (!trigger.startsWith('after ')) return 'Event'
  if (trigger.includes('{')) return 'Time that you enter'
  return findTimerVariable(trigger, slot) ? 'Variable time, set by actions' : 'Time from the lab’s settings'
}

/** Lists what can trigger an arrow, or a rule inside a state. */
export function listTriggers(design: EditedDesign, isArrow: boolean): readonly Choice[] {
  const { triggers, conditions } = phrasesOf(design.slot)
  const events = listChoices(design, triggers, false)
    .filter(({ value }) => !(isArrow && value in STATE_TRIGGERS))
    .map((choice) => ({ ...choice, group: groupTrigger(choice.value, design.slot) }))
  const eventless = listChoices(design, isArrow ? conditions : {}, true)
    // Such a condition refers to the event before it.
    .filter(({ label }) => !label.startsWith('that '))
    .map((choice) => ({ ...choice, value: AS_SOON_AS + choice.value, group: 'As soon as' }))
  return [...events, ...eventless]
}

const canDecide = (trigger: string | undefined, { question }: Slot): boolean =>
  trigger === question || trigger === '' || (trigger ?? '') in STATE_TRIGGERS

/** Lists the actions that can stand at `index`. A sentence has at most one decision. */
export function listActions(design: EditedDesign, { trigger, actions }: Sentence, index: number): readonly Choice[] {
  const decides = canDecide(trigger, design.slot) && !actions.toSpliced(index, 1).some(isDecision)
  return listChoices(design, design.slot.wording.actions, false)
    .filter(({ value }) => decides || !isDecision(value))
    .map((choice) => ({ ...choice, group: isDecision(choice.value) ? 'Decide' : 'Update' }))
}

const kindOfAmount = (amount: string): string | undefined => splitQuantity(amount)?.unit.replace(/[a-z]+/, 'time')

/**
 * Returns a chosen phrase with the number of the clause that it replaces, if both are counts, times or percentages.
 * After `recent failures > 5`, the choice `failures in a row >= {3}` gives `failures in a row > 5`.
 * Otherwise it takes one of the numbers that the author has `stated`.
 */
function carryAmount(key: string, replaced = '', stated: readonly string[] = []): string {
  const chosen = readClause(startPhrase(key), { [key]: '' })
  if (!chosen?.amount) return startPhrase(key)
  const kind = kindOfAmount(chosen.amount)
  const [, comparison = '', own] = /(?:([<>]=?) ?| )([\d.]+ ?(?:ms|s|min|h|%)?)$/.exec(replaced) ?? []
  const amount = [own ?? [], stated].flat().find((each) => kindOfAmount(each) === kind) ?? chosen.amount
  const isSameDirection = amount === own && comparison[0] === chosen.comparison[0]
  return writeClause({ ...chosen, amount, ...(isSameDirection && { comparison }) })
}

/** Applies one of `listTriggers`. A decision is dropped if the new trigger asks for none. */
export function chooseTrigger(sentence: Sentence, value: string, slot: Slot): Sentence {
  const isEventless = sentence.trigger === ''
  const replaced = isEventless ? sentence.conditions[0] : sentence.trigger
  const conditions = sentence.conditions.slice(Number(isEventless))
  if (value.startsWith(AS_SOON_AS))
    return {
      ...sentence,
      trigger: '',
      conditions: [carryAmount(value.slice(AS_SOON_AS.length), replaced, sentence.stated), ...conditions],
    }
  const actions = sentence.actions.filter((action) => canDecide(value, slot) || !isDecision(action))
  return { ...sentence, trigger: carryAmount(value, replaced, sentence.stated), conditions, actions }
}

/** Puts a choice at `index`, which may be the end of the list. An empty value removes the clause. */
export const chooseClause = (
  clauses: readonly string[],
  index: number,
  value: string,
  stated?: readonly string[],
): readonly string[] =>
  clauses.toSpliced(index, 1, ...(value === '' ? [] : [carryAmount(value, clauses[index], stated)]))
