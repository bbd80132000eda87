import type { DesignArrow, RuleText, StateNode, StateParts } from '../../../../contract/design-parts.ts'
import type { DesignSlot } from '../../../../contract/design-slot.ts'
import { formatRule, joinActions, splitActions } from './rule-draft.ts'
import { changeLines } from './source-lines.ts'

type Vocabulary = Pick<DesignSlot<unknown>, 'question' | 'words'>

/** Turns what the user typed into a state name: "half open" becomes "halfOpen". */
export const toStateName = (typed: string): string =>
  typed.trim().replace(/[^\p{L}\d_]+([\p{L}\d]?)/gu, (_, letter: string) => letter.toUpperCase())

/** Matches a state's name where a line declares it, joins it with an arrow or attaches text to it. */
const mentionOf = (name: string): RegExp =>
  new RegExp(
    String.raw`(?<=^\s*(?:[^:%]*--> *|state (?:"[^"]*" as )?|[Nn]ote (?:left|right) of )?)` +
      String.raw`${name.replace(/[^\p{L}\d_ "-]/gu, '.')}(?=\s*(?:$|[:;{%]|-->|<<))`,
    'gu',
  )

/** True for the first line of a multi-line note, which declares no state and cannot be removed alone. */
const opensNote = (line: string): boolean => /^\s*note [^:]*$/i.test(line)

const mentions = (line: string, name: string): boolean => !opensNote(line) && mentionOf(name).test(line)

/** Declares again the states whose only mention an edit removed. */
function keepStates(text: string, states: readonly StateNode[]): string {
  const lines = text.split('\n')
  const lost = states.filter(({ name }) => !lines.some((line) => mentions(line, name))).map(({ name }) => name)
  return changeLines(text, new Map(), lost)
}

/** Adds a transition, or replaces `old` with it. Without `next`, removes `old`. */
export function setTransition(
  text: string,
  { nodes }: StateParts,
  old: DesignArrow | undefined,
  next: { readonly from: string; readonly to: string; readonly rule: RuleText } | undefined,
): string {
  const lines = next ? [`${next.from} --> ${next.to} : ${formatRule(next.rule)}`] : []
  return old ? keepStates(changeLines(text, new Map([[old.line, lines]])), nodes) : changeLines(text, new Map(), lines)
}

/** True for the rule that decides when no guarded rule does. */
export const isFallback = ({ actions, event, guard }: RuleText, { question, words }: Vocabulary): boolean =>
  event === question && (guard === '' || guard === 'else') && splitActions(actions, words).decision !== ''

/** Returns the decision that a state makes when no guarded rule does. */
export function findFallback({ rules }: Pick<StateNode, 'rules'>, slot: Vocabulary): string {
  const rule = rules.find((candidate) => isFallback(candidate, slot))
  return rule ? splitActions(rule.actions, slot.words).decision : slot.words.find(({ kind }) => kind === 'answer')!.text
}

/** Replaces all rules of a state. The fallback goes last, because rules run in order until one decides. */
function writeRules(text: string, slot: Vocabulary, state: StateNode, rules: readonly RuleText[]): string {
  const prefix = state.kind === 'composite' ? `note right of ${state.name}` : state.name
  const lines = rules
    .toSorted((a, b) => Number(isFallback(a, slot)) - Number(isFallback(b, slot)))
    .map((rule) => `${prefix} : ${formatRule(rule)}`)
  const written = state.rules.flatMap(({ line }) => line ?? [])
  const changes = new Map(written.map((line, index) => [line, index === 0 ? lines : []]))
  return changeLines(text, changes, written.length > 0 ? [] : lines)
}

/** Sets the decision that a state makes when no guarded rule does. */
export function setDecision(text: string, slot: Vocabulary, state: StateNode, decision: string): string {
  const old = state.rules.find((rule) => isFallback(rule, slot))
  const actions = joinActions({ ...splitActions(old?.actions ?? [], slot.words), decision })
  const others = state.rules.filter((rule) => rule !== old)
  return writeRules(text, slot, state, [...others, { event: slot.question, guard: old?.guard ?? '', actions }])
}

/** Adds a rule to a state, or replaces `old` with it. Without `next`, removes `old`. */
export function setRule(
  text: string,
  slot: Vocabulary,
  state: StateNode,
  old: RuleText | undefined,
  next: RuleText | undefined,
): string {
  const decides = ({ actions }: RuleText): boolean => splitActions(actions, slot.words).decision !== ''
  const written: readonly RuleText[] = state.rules
  const others = written.filter((rule) => rule !== old && !(next && isFallback(next, slot) && isFallback(rule, slot)))
  // A new update goes before the decisions, which would otherwise end the event first.
  const firstDecision = next && !decides(next) ? others.findIndex(decides) : -1
  const at = old ? written.indexOf(old) : firstDecision < 0 ? others.length : firstDecision
  const rules = next ? others.toSpliced(at, 0, next) : others
  // A state without any decision would get one from its name again.
  const fallback = { event: slot.question, guard: '', actions: [findFallback({ rules: [] }, slot)] }
  return writeRules(text, slot, state, rules.some(decides) ? rules : [...rules, fallback])
}

export const addState = (text: string, { question }: Vocabulary, name: string, decision: string): string =>
  changeLines(text, new Map(), [`${name} : ${question} / ${decision}`])

export const renameState = (text: string, old: string, name: string): string =>
  text
    .split('\n')
    .map((line) => line.replace(mentionOf(old), name))
    .join('\n')

/** Makes a state the initial one, keeping the initial values of the variables. */
export function setInitialState(text: string, { nodes }: StateParts, name: string): string {
  const old = nodes.find(({ isInitial }) => isInitial)?.name ?? name
  const lines = text.split('\n')
  const at = lines.findIndex((line) => /^\s*\[\*\]/.test(line) && mentions(line, old))
  if (at < 0) return changeLines(text, new Map(), [`[*] --> ${name}`])
  return keepStates(lines.with(at, lines[at]!.replace(mentionOf(old), name)).join('\n'), nodes)
}

/** Removes a state with its rules and transitions. */
export function removeState(text: string, { nodes }: StateParts, name: string): string {
  const kept = text.split('\n').filter((line) => !mentions(line, name))
  return keepStates(
    kept.join('\n'),
    nodes.filter((node) => node.name !== name),
  )
}
