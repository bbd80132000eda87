// Answers a breaking point without a simulation: from its formula, or with the reason why it has no number.
import { formatList } from '../../base/word-list.ts'
import type { BreakingPoint } from '../../contract/breaking-point.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import { inSentence } from '../../contract/display/setting-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Finding, Formula, Limit, LimitRange } from '../../contract/limit.ts'
import { getParam, type ParamValues } from '../../contract/param.ts'
import { pick } from '../setting-changes.ts'
import { describeUnread } from '../unread-text.ts'
import { MAX_RUN_DURATION } from '../valid-values.ts'
import { findBasis, trace } from './basis.ts'
import { isCount, isValidValue, toOtherRun, unitOf } from './quantity.ts'
import type { BreakingPointResult, FoundValues, TestedValue } from './result.ts'
import { planTestRun, withValues } from './test-run-plan.ts'
import { listRoundRates, listRoundValues } from './values.ts'

/** One breaking point with the settings for which it is asked. */
export interface Question {
  readonly lab: AnyLab
  readonly point: BreakingPoint
  readonly params: ParamValues
}

/** The settings to which an import gave a value that no file or user did. */
export interface Unknowns {
  readonly assumed: readonly string[]
  readonly unread: readonly string[]
}

const isInUse = ({ lab, params }: Question, key: string): boolean =>
  Object.hasOwn(lab.params, key) && lab.params[key]?.shownWhen?.(params) !== false

/** Returns the formula that covers the settings, if there is one. */
export const findFormula = ({ params, point }: Question): Formula | undefined =>
  designOf(params) === '' && point.formula?.appliesTo?.(params) !== false ? point.formula : undefined

function applyFormula({ params, point }: Question, formula: Formula) {
  const [[finding, caveats], keys] = trace(params, (known) => {
    const found = formula.calculate(known)
    return [found, 'safe' in found ? (point.caveats?.(known, found.safe) ?? []) : []] as const
  })
  return { finding, caveats: caveats.filter((caveat) => caveat !== false), keys }
}

/** Returns the numbers of a formula's sum, and the choices on which that or its conditions depend. */
function findFormulaBasis({ lab, params, point }: Question, formula: Formula, finding: Limit | Finding): ParamValues {
  const conditions = 'safe' in finding ? findBasis(lab, params, (known) => point.caveats?.(known, finding.safe)) : {}
  return {
    ...findBasis(lab, params, (known) => formula.calculate(known)),
    ...pick(conditions, (key) => typeof params[key] !== 'number'),
  }
}

const listNumbers = ({ params }: Question, keys: Iterable<string>): readonly string[] =>
  [...keys].filter((key) => typeof params[key] === 'number')

/** Lists the settings that must not be assumed for a breaking point to have a number. */
export function listRequired(question: Question): readonly string[] {
  const { params, point } = question
  const formula = findFormula(question)
  const keys = formula ? listNumbers(question, applyFormula(question, formula).keys) : (point.needs?.(params) ?? [])
  return keys.filter((key) => key !== false).filter((key) => isInUse(question, key))
}

/** Returns the fields that every result of a breaking point has, without any value. */
export function toUnanswered({ lab, params, point }: Question): Omit<BreakingPointResult, 'status'> {
  const range = point.range(params)
  return {
    key: point.key,
    question: point.question,
    quantityPhrase: point.quantityPhrase,
    passedAs: point.passedAs,
    failure: planTestRun(lab, point, params, range[1], 0).failureText,
    quantity: point.quantity,
    unit: unitOf(lab, point.quantity),
    ratePeriod: point.ratePeriod?.(params),
    noun: point.noun,
    typical: point.typical,
    assumesDependency: point.assumesDependency,
    answeredBy: point.answeredBy?.(params),
    range,
    holds: null,
    breaks: null,
    breaksSometimes: null,
    decidedBy: {},
    dependsOn: {},
  }
}

/** Lists the round values within a range, from mild to harsh, whose test run the page can show. */
export function listTestableValues({ lab, params, point }: Question, range: readonly [number, number]): number[] {
  const period = point.ratePeriod?.(params)
  const values = period
    ? listRoundRates(range, period)
    : listRoundValues(range, unitOf(lab, point.quantity), point.isByChance)
  return values.filter(
    (value) => isValidValue(lab, point.quantity, value) && point.testRun(params, value, 1).until <= MAX_RUN_DURATION,
  )
}

/** How far, as a factor, a demonstration may be from its limit. */
const MAX_DISTANCE = 10
/** A rate is stored rounded, so a value this close to a limit, as a ratio, counts as equal to it. */
const TIE = 1e-4

/** Returns the round values next to a limit on either side, or for a count the limit itself. */
function selectExamples(question: Question, { fatal, safe }: LimitRange): readonly (number | undefined)[] {
  const { lab, params, point } = question
  if (isCount(lab, point.quantity))
    return [safe, fatal].map((count) => (count > 0 && isValidValue(lab, point.quantity, count) ? count : undefined))
  const [mildest, harshest] = point.range(params)
  const gap = (limit: number): number => Math.max(TIE * limit, point.formula?.resolution?.(params) ?? 0)
  const below = (limit: number) => listTestableValues(question, [limit / MAX_DISTANCE, limit - gap(limit)]).at(-1)
  const above = (limit: number) => listTestableValues(question, [limit + gap(limit), MAX_DISTANCE * limit])[0]
  const under = (limit: number) => (limit > gap(limit) ? below(limit) : undefined)
  return mildest < harshest ? [under(safe), above(fatal)] : [above(safe), under(fatal)]
}

/** Plans the test runs that demonstrate a result. Each is shown at its end, until it has been played. */
function planExamples(question: Question, [held, broken]: readonly (number | undefined)[]) {
  const { lab, params, point } = question
  function plan(value: number | undefined): TestedValue | null {
    if (value === undefined) return null
    const { scenario, until } = planTestRun(lab, point, params, value, 0)
    return { value, scenario, time: until }
  }
  const holds = plan(held)
  const failing = plan(broken)
  const breaks =
    failing && holds ? { ...failing, other: toOtherRun(lab, point.quantity, failing.scenario, holds.value) } : failing
  const failure = broken === undefined ? {} : { failure: planTestRun(lab, point, params, broken, 0).failureText }
  return { ...({ holds, breaks, breaksSometimes: null } satisfies FoundValues), ...failure }
}

const describeFinding = ({ params }: Question, { decidedBy, isProblem, text }: Finding) => ({
  working: text,
  decidedBy: pick(params, (key) => decidedBy.includes(key)),
  ...(isProblem && { isProblem }),
})

function toCalculated(question: Question, finding: Limit | Finding, caveats: readonly string[]): BreakingPointResult {
  const { params, point } = question
  const result = { ...toUnanswered(question), ...describeFinding(question, finding) }
  if (!('safe' in finding)) {
    if (!finding.failsAlways) return { ...result, status: 'inapplicable' }
    const mildest = Math.max(point.range(params)[0], point.formula?.resolution?.(params) ?? 0)
    const [value] = listTestableValues(question, [mildest, point.range(params)[1]])
    return { ...result, ...planExamples(question, [undefined, value]), status: 'searched' }
  }
  const { between, fatal, safe, whatIf } = finding
  const limit = { safe, fatal, between }
  const tested = { ...question, params: withValues(params, whatIf?.set) }
  const found = { failure: result.failure, ...planExamples(tested, selectExamples(tested, limit)), limit }
  const values = whatIf ? { whatIf: { ...found, text: whatIf.text, settings: withValues({}, whatIf.set) } } : found
  return { ...result, ...values, status: 'searched', ...(caveats.length > 0 && { caveats }) }
}

/** Returns a result without values, which asks for the settings that it waits for. */
export function toBlocked(question: Question, { assumed, unread }: Unknowns): BreakingPointResult {
  const { lab } = question
  const labels = assumed.map((key) => inSentence(getParam(lab, key).label).replace(/^the /, ''))
  const reasons = [
    assumed.length > 0 && `The result needs your ${formatList(labels)}.`,
    unread.length > 0 && `There is no result yet: ${describeUnread(lab, unread)}. That could decide the result.`,
  ]
  const reason = reasons.filter(Boolean).join(' ')
  return { ...toUnanswered(question), status: 'blocked', reason, blockedBy: [...unread, ...assumed] }
}

/** Returns a breaking point's result, or undefined if only a search can find it. */
export function calculateResult(question: Question, unknowns: Unknowns): BreakingPointResult | undefined {
  const { lab, params, point } = question
  const listUnread = (keys: readonly string[]): readonly string[] =>
    unknowns.unread.filter((key) => keys.includes(key) && isInUse(question, key))
  const [reason, conditions] = trace(params, (known) => point.whyNot?.(known))
  if (reason !== undefined) {
    const unread = listUnread([...conditions])
    if (unread.length > 0) return toBlocked(question, { assumed: [], unread })
    const isProblem = point.isProblem?.(params) === true
    return { ...toUnanswered(question), status: 'inapplicable', reason, ...(isProblem && { isProblem }) }
  }
  const assumed = listRequired(question).filter((key) => unknowns.assumed.includes(key))
  const formula = findFormula(question)
  if (formula) {
    const { caveats, finding, keys } = applyFormula(question, formula)
    const unread = listUnread([...conditions, ...keys, ...point.settings])
    if (assumed.length + unread.length > 0) return toBlocked(question, { assumed, unread })
    return { ...toCalculated(question, finding, caveats), basis: findFormulaBasis(question, formula, finding) }
  }
  if (assumed.length === 0) return undefined
  const unread = listUnread([...conditions, ...point.settings, ...(point.circumstances ?? [])])
  const [finding, keys] = trace(params, (known) => point.withoutLoad?.(known))
  const isGuess = (key: string): boolean => unknowns.assumed.includes(key) && isInUse(question, key)
  const isKnown = listUnread([...keys, ...unread]).length === 0 && !listNumbers(question, keys).some(isGuess)
  const blocked = toBlocked(question, { assumed, unread })
  if (!finding || !isKnown) return blocked
  const basis = findBasis(lab, params, (known) => point.withoutLoad?.(known))
  return { ...blocked, ...describeFinding(question, finding), basis }
}
