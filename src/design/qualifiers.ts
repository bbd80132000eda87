// Finds the words that limit a label, such as “in a row”, “not” and “only”, where its rules have nothing for them.
import { listUncovered } from './lexicon.ts'
import { affirmDenied, anyOf, listDenials } from './plain-words.ts'

/** A condition in plain words, with what it runs as. */
export interface ReadCondition {
  /** Its clauses, separated by commas: “5 failures, not counting timeouts”. */
  readonly text: string
  readonly rules: readonly string[]
  /** The design slot, and the names of the arrow's ends. A label may repeat those. */
  readonly slot: string
  readonly names: string
  /** Whether other words would run as the same rules. */
  readonly readsAlike: (other: string) => boolean
}

const NO_RULE = /$^./

/** “Only 5xx” and “except timeouts” make an exception. “Only after 30 s” just stresses its condition. */
const EXCEPTION = anyOf(
  /(?:\w+ )?\b(?:only(?! (?:if|when|after|once)\b)|solely|exclusively)\b[^,()]*/,
  /\b(?:except|excluding|unless|other than|apart from|ignoring|but)\b[^,()]*/,
)

/** Words that always limit a condition, each with the term of a rule that carries them out. */
const QUALIFIERS: readonly (readonly [words: RegExp, term: RegExp])[] = [
  [/\b(?:consec\w*|in a row|streak|straight|successive|back to back)\b/, /in a row|LastFalseAt/],
  [/\b(?:sustained|continuous(?:ly)?|persist\w*|repeated(?:ly)?)\b/, /LastFalseAt|row|recent|within|rate|after|es >/],
  [/\b(?:total|cumulative)(?= (?:of )?(?:\d+ )?(?:fail|err))|(?<=(?:failures|errors) (?:in )?)total/, /\[failures >/],
  [/\b(?:at most|no more than|up to) \d+/, /<|\/ (?:add|remove)|^(?:after|acquire|extend)/],
  [/\ball(?= (?:\w+ )?(?:fail|time ?out))/, /\[|^(?!fail)/],
  [/\b(?:majority|quorum)\b/, /accusers/],
  [/\b(?:twice|thrice|distinct|unique|different)\b/, NO_RULE],
]

/** In “only the holder releases”, the exception is the test of the token. */
const KEPT_EXCEPTION = /(?:hold|own|token|valid).*\[(?:not )?valid\]|critical.*degraded/

/** Denials that only repeat their rule's event, as in “timeout, no ack” and “probe succeeds without errors”. */
const RESTATED_DENIALS: readonly (readonly [words: RegExp, term: RegExp])[] = [
  [
    /ack|respon|repl|answer|heart|ping|contact|ok\b|health|succe|pass|ready|reach|avail|recover|receiv|error$/,
    /^(?:fail|timeout|silent|no answer)/,
  ],
  [
    /ack|respon|repl|answer|heart|ping|contact|refut|recover|renew|exten|refresh|releas|unlock|alive|own|update/,
    /^after/,
  ],
  [/fail|err|exception|time ?out|issue|problem/, /^(?:succe|pass|alive|renewed)|errors </],
  [/held|locked|owner|holder|exist|conten|taken/, /^acquire/],
  [/expir|elaps/, /^(?:extend|release)/],
  [/critical/, /degraded/],
]

/** Whatever follows one of these narrows the condition before it: “on Tuesdays”, “from the same host”. */
const NARROWING = /\b(?:if|when|while|during|until|before|on|for|from|per|with|in|at|of|by|same)\b/
/** A word before one of these says which of them count: “write failures”, “high GPU load”. */
const COUNTED = /^(?:fail(?:ure|ed)|error|succe|timeout|exception|request|call|probe|check|item|message|token|load)/

/** Returns the first exception in plain words, such as “only writes” in “reject only writes”. */
export const findException = (text: string): string | undefined =>
  EXCEPTION.exec(text)?.[0]
    .replace(/^\w+ (?=only .)/, '')
    .trim()

const isKept = (table: typeof QUALIFIERS, phrase: string, rules: readonly string[]): boolean =>
  table.some(([words, term]) => words.test(phrase) && rules.some((rule) => term.test(rule)))

/**
 * Returns a denial without which the label would run the same, such as “not timeouts” in “5 failures, not timeouts”.
 */
const findIdleDenial = ({ readsAlike, rules, text }: ReadCondition): string | undefined =>
  listDenials(text).find(
    (denial) => !isKept(RESTATED_DENIALS, denial, rules) && readsAlike(text.replace(denial, affirmDenied(denial))),
  )

/** Returns words that no rule accounts for, where they narrow the condition. “Breaker notices 5 failures” has none. */
function findUnknownLimit({ names, rules, slot, text }: ReadCondition): string | undefined {
  const unknown = listUncovered(text, rules, slot, names)
  const words: readonly string[] = text.match(/[\p{L}\d]+|,/gu) ?? []
  // Each of several clauses is a condition of its own, as in “holder is gone and 9 s have passed”.
  const hasClauses = /, *\S/.test(text)
  const limits = (word: string, index: number): boolean =>
    unknown.includes(word) &&
    (hasClauses || NARROWING.test(words.slice(0, index).join(' ')) || COUNTED.test(words[index + 1] ?? ''))
  const start = words.findIndex(limits)
  if (start < 0) return undefined
  const end = words.findIndex((word, index) => index > start && !unknown.includes(word))
  return words.slice(start, end < 0 ? undefined : end).join(' ')
}

/** Returns the first words that limit a condition but not its rules: “consecutive”, if any five failures fire it. */
export function findDroppedQualifier(condition: ReadCondition): string | undefined {
  const { rules, text } = condition
  const exception = findException(text)
  if (exception && !KEPT_EXCEPTION.test(`${text} ${rules.join(' ')}`)) return exception
  const qualifier = QUALIFIERS.find((entry) => entry[0].test(text) && !isKept([entry], text, rules))
  return qualifier?.[0].exec(text)?.[0] ?? findIdleDenial(condition) ?? findUnknownLimit(condition)
}
