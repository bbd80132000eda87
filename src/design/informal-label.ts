import { AT_ONCE, type InformalArrow } from './conventions.ts'
import type { DesignVocabulary } from './design.ts'
import { type DiagnosticCollector, RuleError } from './diagnostics.ts'
import type { OutlineLabel } from './outline.ts'
import { dropDenied, ignoresDenial, toPlainWords } from './plain-words.ts'
import { type CompileContext, compileRule, parseAssignment, splitActions, splitRule } from './rule.ts'
import { listQuantities, readWords, splitAlternatives } from './words.ts'

/** Returns the error that a rule has when it is read literally, if any: an unknown event for “probe fails”. */
export function findRuleError(text: string, context: CompileContext): RuleError | undefined {
  try {
    compileRule(splitRule(text, context.vocabulary), context, 0)
    return undefined
  } catch (error) {
    if (error instanceof RuleError) return error
    throw error
  }
}

/**
 * The result of reading a label such as “probe fails or gone”: the rules for the phrases that were understood, and the
 * phrases that were not.
 */
export interface Interpretation {
  readonly rules: readonly string[]
  readonly unclear: readonly string[]
}

type Ends = Omit<InformalArrow, 'words'>

/**
 * Returns the rule that an arrow's states imply if its label is unclear, such as `acquire` for “got it” from Free to
 * Held. It does not guess in a task, or if the label has a number, a wait, a failure or a negation that the rule would
 * lose.
 */
function findImplied(
  arrow: InformalArrow,
  { conventions, events, isTask }: DesignVocabulary,
): readonly string[] | undefined {
  const { isThreshold, isTimer, outcome, quantities, text } = arrow.words
  const saysMore = isThreshold || isTimer || outcome === 'failure' || quantities.length > 0 || dropDenied(text) !== text
  if (isTask || saysMore || !/[a-z]{3}/.test(text)) return undefined
  // A label such as “restart, state is wiped” is the name of an event, followed by a remark.
  const [, ...notifications] = Object.keys(events)
  const rule = conventions.implied?.(arrow) ?? notifications.find((event) => text.startsWith(`${event},`))
  return rule === undefined ? undefined : [rule]
}

/**
 * Translates one condition of a label into rules, and rejects a translation that loses one of its numbers. Only a 1 may
 * be lost, or a duration in `repeated`: in “probe fails, wait another 30 s”, the next state's timeout already has the
 * 30 s.
 */
function interpretAlternative(
  text: string,
  ends: Ends,
  { vocabulary }: CompileContext,
  { isNegated = false, repeated = [] }: LabelOptions,
): readonly string[] | undefined {
  const words = readWords(text, isNegated)
  const rules = vocabulary.conventions.transition({ ...ends, words }) ?? findImplied({ ...ends, words }, vocabulary)
  if (rules === undefined || rules.length === 0) return rules
  const readsAlike = (other: string): boolean =>
    other !== '' &&
    `${vocabulary.conventions.transition({ ...ends, words: readWords(other, isNegated) })}` === `${rules}`
  if (vocabulary.isTask && rules[0] !== AT_ONCE) {
    const plain = toPlainWords(text)
    if (plain === '' || ignoresDenial(plain, readsAlike)) return undefined
  }
  const approximated = vocabulary.isTask ? undefined : vocabulary.conventions.approximate?.({ ...ends, words })
  const kept = ['1', ...listQuantities(rules.join(' ')), ...repeated]
  return words.quantities.every((quantity) => kept.includes(quantity)) ? rules : approximated
}

interface LabelOptions {
  readonly isNegated?: boolean
  readonly repeated?: readonly string[]
}

/**
 * Interprets a label by its words, and keeps valid assignments after a slash: “probe fails / wait = 2 s” runs as
 * `failure / wait = 2 s`.
 */
export function interpretLabel(
  text: string,
  ends: Ends,
  context: CompileContext,
  options: LabelOptions = {},
): Interpretation {
  const assignments = splitActions(text).filter(
    (action) => parseAssignment(action) && !findRuleError(`entry / ${action}`, context),
  )
  const prose = assignments.reduce((rest, action) => rest.replace(action, ''), text)
  // If “3 failures (30 s apart)” cannot be read as a whole, “3 failures” still runs, and the remark gets a warning
  // later.
  const withoutRemark = (part: string): readonly string[] | undefined => {
    const [, condition] = context.vocabulary.isTask ? [] : (/^([^(]*\d[^(]*) \([^()]*\)$/.exec(part) ?? [])
    return condition ? interpretAlternative(condition, ends, context, options) : undefined
  }
  const alternatives = splitAlternatives(prose).map((part) => ({
    part,
    rules: interpretAlternative(part, ends, context, options) ?? withoutRemark(part),
  }))
  // Drop an alternative that matches the same event as one with a count. In “3 missed heartbeats, or an upload failed”,
  // the second alternative would otherwise fire on the first miss.
  const counted = alternatives.flatMap(({ part, rules = [] }) => (readWords(part).count ? rules : []))
  const isCounted = (event: string): boolean => counted.some((rule) => rule.startsWith(`${event} [`))
  const read = alternatives.map(({ part, rules }) => ({ part, rules: rules?.some(isCounted) ? undefined : rules }))
  const withAssignments = (rule: string): string =>
    assignments.length === 0 ? rule : `${rule}${splitActions(rule).length > 0 ? ',' : ' /'} ${assignments.join(', ')}`
  return {
    rules: [...new Set(read.flatMap(({ rules = [] }) => rules))].map(withAssignments),
    unclear: read.flatMap(({ part, rules }) => (rules ? [] : [part])),
  }
}

/**
 * Adds the note ‘“probe fails” is interpreted as “failure”’, and warns about words that the lab cannot reproduce, such
 * as “exponential”.
 */
export function reportRules(
  { from, line, text, to }: OutlineLabel,
  rules: readonly string[],
  { vocabulary }: CompileContext,
  diagnostics: DiagnosticCollector,
  isReplaceable = true,
): void {
  const [unsupported] = vocabulary.conventions.unsupported?.exec(toPlainWords(text)) ?? []
  const subject = text === '' ? 'This unlabeled arrow' : `“${text}”`
  const message = `${subject} is interpreted as ${rules.map((rule) => `“${rule}”`).join(' or ')}.`
  const fix = isReplaceable && text !== '' && rules.length === 1 && !unsupported ? rules[0] : undefined
  diagnostics.addReading(line, message, rules.join(' or '), text, fix)
  const { namedPeriod } = readWords(text)
  if (namedPeriod && !['1 s', ...listQuantities(rules.join(' '))].includes(namedPeriod))
    diagnostics.warn(line, `No rule uses the ${namedPeriod} in “${text}”.`, { parts: [to ? { from, to } : { from }] })
  if (!unsupported) return
  const omission = `The rule for this arrow does not cover “${unsupported}”.`
  if (vocabulary.isTask) diagnostics.add('note', line, omission, text)
  else diagnostics.warn(line, omission, { parts: [to ? { from, to } : { from }], words: text })
}

/** Asks for the rule of an unclear label: ‘“gone” does not match a trigger and condition of this lab. …’. */
export const describeUnclear = (text: string, from: string, to: string): string =>
  text === ''
    ? `The arrow from ${from} to ${to} has no label. Choose when it fires.`
    : `“${text}” does not match a trigger and condition of this lab. Choose when ${from} changes to ${to}.`
