// Compares an informal diagram's text with the rules that it runs as. It does not matter which convention wrote them.
import type { DesignVocabulary } from './design.ts'
import type { DiagnosticCollector } from './diagnostics.ts'
import type { DrawnText } from './drawn-text.ts'
import type { DiagramOutline, OutlineLabel } from './outline.ts'
import { anyOf } from './plain-words.ts'
import { resolveAlias } from './rule.ts'
import { listQuantities, readWords, toMillis, type Words } from './words.ts'

/** A clause that says what follows from a transition, and does not narrow its condition. */
const SIDE_EFFECT = anyOf(
  /^(?:reset|(?:re)?start|clear|increment|set|log|notify|emit|record|report|send|alert|mark|update|broadcast)s?\b/,
  /^(?:add|remove|eject|close|(?:re ?)?open|trip|resume|pause|stop|allow|reject|signal|apply|wait another|wait again)\b/,
  /\b(?:reset|alert)$|count\w* cleared$|\+\+|^[\w .]+[+ ]=(?!=)/,
)
const TESTS_SOMETHING = /[<>]|\b(?:if|when|unless|only|elapsed|expired|over)\b/
const COUNTER_RESET = /(?<=[,(/>[] ?|\\n)[\w. ]+= ?0(?![.\d])/g
/** A bound that is computed, as in “CPU > target + 10%”. */
const ARITHMETIC = /(?<=[<>≤≥]=? ?)[\w.%]+(?: ?[+*×] ?| - )[\w.%]+/
/** The arguments in “acquire(key, owner)”. */
const ARGUMENTS = /(?<=\w)\([^()<>]*\)/g
/** Phrases whose words mean something else apart. */
const IDIOMS = /\bmore than|\bor more|\bno (?:more )?(?:errors?|failures?)|\b1 consecutive/g
/** Words that contradict a rule without a condition. Any others describe the step that such an arrow completes. */
const WAITS = /grace period|delay|cool|quorum|majority|(?<!check )\b(?:if|when|unless|until)\b/i
const DENIED_EXPIRY = /\b(?:not|never) (?:yet )?(?:expir|elaps)\w*/

const SETTING_WORDS = /limit|capacity|\bcap\b|\bmax|\bmin|burst|thresh|size|target|retries|quota|window|refill|rate\b/
const COUNTED_NOUNS = anyOf(
  /req|token|fail|error|succe|pass|probe|check|miss|time|attempt|retr|consec|call|item|message|round/,
  /instance|pod|replica/,
)
/** Limits that often equal another number of their diagram by chance, each with the term of a rule that sets it. */
const BOUNDS: readonly (readonly [words: RegExp, term: RegExp])[] = [
  [/\b(?:min|max)\w* (?:\d+ )?(?:instance|replica|pod)/, /instances [<>-]|- instances/],
  [/\b(?:allow|permit|let)\w* \D*\d+ (?:\w+ )?(?:call|request|probe)s$/, /in flight|calls|requests|used|admissions/],
]
const FORMULA_PATTERN = /\bceil\b|=.*[\w)] ?[*×] ?[\w(]/

/** Gives “300 s” and “5 min” the same spelling. */
const normalize = (quantity: string): string => (quantity.includes(' ') ? `${toMillis(quantity)} ms` : quantity)

/**
 * False for a number that names something (“Step 2”, “200 Success”), for a sample value (“CPU: 85%”, “Typical: 5 s”) and for
 * the ends of a range (“3 to 5”).
 */
function isSetting(quantity: string, text: string): boolean {
  if (/^(?:default|typical|example)/.test(text)) return false
  if (quantity.includes(' ')) return true
  if (/\d(?: +to +|\/)\d|^200 succe/.test(text)) return false
  const before = String.raw`(?:[<>]=?|\b(?:above|below|over|under|than|by)|(?:${SETTING_WORDS.source})\w*(?: \w+)?)[ =(]*`
  const after = String.raw` (?:\w+ )?(?:${COUNTED_NOUNS.source})`
  return new RegExp(String.raw`${before}${quantity}(?!\d)|\b${quantity}${after}`).test(text)
}

/** Returns the part of a label that says when its arrow is taken. */
function readCondition(label: string): Words {
  const [first = '', ...others] = readWords(label.replace(COUNTER_RESET, 'reset'))
    .text.replace(ARGUMENTS, '')
    .split(/[,()/]| (?:and|then|to|&+|\+) /)
    .map((clause) => clause.trim())
  const narrowing = others.filter((clause) => !SIDE_EFFECT.test(clause) || TESTS_SOMETHING.test(clause))
  return readWords([first, ...narrowing].join(', ').replace(IDIOMS, ''))
}

function findUnused(quantities: readonly (string | undefined)[], rules: readonly string[]): string | undefined {
  const used = ['0', '1', '1 s', ...rules.flatMap(listQuantities)].map(normalize)
  return quantities.find((each) => each && !used.includes(normalize(each)))
}

/** Returns a comparison or a denial that the rules lack, although they may account for each of its words. */
function findLostTest({ text }: Words, rules: string): string | undefined {
  const comparisons = text.match(/[a-z][a-z ]*[<>]=? ?[\w.%]+/g) ?? []
  const tests = rules.match(/[<>]|after/g)?.length || 1
  return (
    comparisons[tests]?.replace(/^or /, '') ?? (rules.startsWith('after') ? DENIED_EXPIRY.exec(text)?.[0] : undefined)
  )
}

/** Returns the rules that a condition runs as. A question has those of its arrows. */
function listOwnRules({ kind, line, part, text }: DrawnText, rules: readonly OutlineLabel[]): readonly OutlineLabel[] {
  const isOwn = (rule: OutlineLabel): boolean =>
    rule.from === part.from && (part.to ? rule.line === line && rule.to === part.to : rule.to !== undefined)
  const own = kind === 'condition' ? rules.filter(isOwn) : []
  return own.filter((rule) => WAITS.test(text) || !/\[(?:else)?\]$/.test(rule.text.trim()))
}

/** Warns about a number or a comparison that a condition's rules lack. `upkeep` maintains their variables. */
function reportUncovered(
  { line, part, text }: DrawnText,
  labels: readonly OutlineLabel[],
  upkeep: readonly string[],
  diagnostics: DiagnosticCollector,
): void {
  const own = labels.map((label) => label.text.trim())
  const condition = readCondition(text)
  const computed = own.some((rule) => /[+*×-]/.test(rule))
    ? undefined
    : ARITHMETIC.exec(text.replace(/<br ?\/?>/g, ', '))?.[0]
  // A condition that must last is compared in the rule that keeps its time.
  const tests = labels.some(({ lasting = [] }) => lasting.length > 0) ? [...own, ...upkeep] : own
  const lost =
    computed ?? findUnused(condition.quantities, [...own, ...upkeep]) ?? findLostTest(condition, tests.join(' '))
  if (!lost) return
  const rule = own[0]!.endsWith('[]') ? 'always' : own[0]
  const message = `“${text}” runs as “${rule}”, which does not cover “${lost}”. Remove that, or choose another rule.`
  diagnostics.warn(line, message, { parts: [part] })
}

/** Describes a setting or a formula that none of the rules has. */
function describeUnused({ kind, text }: DrawnText, all: readonly string[]): string | undefined {
  const { namedPeriod, quantities, text: plain } = readWords(text)
  const [, term = /^/] = BOUNDS.find(([words]) => kind === 'remark' && words.test(plain)) ?? []
  const rules = all.filter((rule) => term.test(rule))
  const number = findUnused([...quantities.filter((each) => isSetting(each, plain)), namedPeriod], rules)
  const computes = rules.some((rule) => /\w \* [\w(]|\) \* /.test(rule))
  const unused = number ?? (kind === 'box' && !computes && FORMULA_PATTERN.test(text) ? 'formula' : undefined)
  return unused && `No rule uses the ${unused} in “${text}”. Move it into a rule, or remove it.`
}

/** Warns about each number that no rule has, and each test of a condition that its own rules lack. */
export function reportUnreadWords(
  texts: readonly DrawnText[],
  { labels, sources, start }: DiagramOutline,
  vocabulary: DesignVocabulary,
  diagnostics: DiagnosticCollector,
): void {
  const rules = [start!, ...labels].filter(({ inert }) => !inert)
  // A state's description stays among its labels, but has no action.
  const running = rules.filter(({ text, to }) => to !== undefined || /(?<!<br ?)\//.test(text))
  const all = running.map(({ text }) => text)
  const upkeep = running.flatMap(({ text, to }) => (to === undefined ? text : []))
  for (const drawn of texts) {
    const { line, part, text } = drawn
    if (diagnostics.hasFault(part, line, text)) continue
    const own = listOwnRules(drawn, sources ?? rules)
    if (own.some((rule) => rule.text.trim() === text) || resolveAlias(text.replace(/\?$/, ''), vocabulary)) continue
    const unused = describeUnused(drawn, all)
    if (unused) diagnostics.warn(line, unused, { parts: [part] })
    else if (own.length > 0) reportUncovered(drawn, own, upkeep, diagnostics)
  }
}
