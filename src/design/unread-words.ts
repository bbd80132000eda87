// Compares an informal diagram's text with the rules that it runs as. It does not matter which convention wrote them.
import type { DiagnosticCollector } from './diagnostics.ts'
import type { DrawnText } from './drawn-text.ts'
import type { DiagramOutline } from './outline.ts'
import { anyOf } from './plain-words.ts'
import { listQuantities, readWords, type Words } from './words.ts'

/** Words that narrow a condition, each with what a rule must contain to do the same. */
const QUALIFIER_WORDS: readonly (readonly [words: RegExp, rule: RegExp])[] = [
  [/(?<!\b1 )(?:consecutive|in a row)/, /in a row|successes|silences|Since/],
  [/sustained|continuously|for a while/, /Since|in a row|recent|within|rate|after/],
  [/\b(?:multiple|several|repeated|too many|[nk](?= (?:\w+ )?(?:miss|fail|succe|probe|heartbeat)))\b/, /\[|after/],
  [/thresh\w* (?:fail|miss|err|succe)\w*|(?:fail|miss|err|succe)\w* (?:\S+ )?thresh\w*/, /\[|after/],
  [/quorum|majority/, /accusers/],
  [/\b(?:error|failure|success) (?:rate|ratio)\b/, /rate|share/],
  [/exponential|jitter|adaptive|weighted/, /\*/],
]

/** What a threshold can be set on, each with the readings that measure it. No lab lets a design read the last group. */
const SIGNAL_WORDS: readonly (readonly [words: RegExp, rule: RegExp])[] = [
  [/\bcpu\b/, /cpu/i],
  [/\b(?:mem|memory|heap)\b/, /memory/i],
  [/latency|response time|\bp9\d\b/, /latency|took/],
  [/\b(?:queue|backlog|lag|depth)\b/, /size|queued|in line/],
  [/\b(?:disk|gpu|bandwidth|connections|invocations|credits?|phi|predict\w*|forecast\w*)\b/, /$^/],
]

const SETTING_WORDS = /limit|capacity|\bmax|\bmin|burst|thresh|size|target|retries|quota|window|refill|rate\b/
const COUNTED_NOUNS = anyOf(
  /req|token|fail|error|succe|pass|probe|check|miss|time|attempt|retr|consec|call|item|message|round/,
  /instance|pod|replica/,
)
const FORMULA_PATTERN = /\bceil\b|=.*[\w)] ?[*×] ?[\w(]/
const MILLIS_PER_UNIT: Readonly<Record<string, number>> = { ms: 1, s: 1000, min: 60_000, h: 3_600_000 }

/** Gives “300 s” and “5 min” the same spelling. */
function normalize(quantity: string): string {
  const [value, unit] = quantity.split(' ')
  return unit ? `${Number(value) * MILLIS_PER_UNIT[unit]!} ms` : quantity
}

/**
 * False for a number that names something (“Step 2”, “200 Success”), for a sample value (“CPU: 85%”, “850/1000”) and for
 * the ends of a range (“3 to 5”).
 */
function isSetting(quantity: string, text: string): boolean {
  if (quantity.includes(' ')) return true
  if (/\d(?: +to +|\/)\d|^200 succe/.test(text)) return false
  const before = String.raw`(?:[<>]=?|\b(?:above|below|over|under|than|by)|(?:${SETTING_WORDS.source})\w*(?: \w+)?)[ =(]*`
  const after = String.raw` (?:\w+ )?(?:${COUNTED_NOUNS.source})`
  return new RegExp(String.raw`${before}${quantity}(?!\d)|\b${quantity}${after}`).test(text)
}

function findUnusedNumber({ namedPeriod, quantities, text }: Words, used: ReadonlySet<string>): string | undefined {
  return [...quantities.filter((each) => isSetting(each, text)), namedPeriod].find(
    (each) => each && !used.has(normalize(each)),
  )
}

/** Returns the words of a condition that its rules leave out. */
function findDropped({ isThreshold, percent, text }: Words, rules: string): string | undefined {
  const isMeasured = isThreshold || percent !== undefined || /\b(?:high|low|above|below)\b/.test(text)
  const dropped = [...QUALIFIER_WORDS, ...(isMeasured ? SIGNAL_WORDS : [])].find(
    ([words, rule]) => words.test(text) && !rule.test(rules),
  )
  if (dropped) return dropped[0].exec(text)![0]
  const comparisons = text.match(/[a-z][a-z ]*[<>]=? ?[\w.%]+/g) ?? []
  const tests = rules.match(/[<>]|after/g)?.length || 1
  return comparisons[tests]?.replace(/^(?:and|or) /, '')
}

/** Warns about each number that no rule has, and each word of a condition that its own rule does not reproduce. */
export function reportUnreadWords(
  texts: readonly DrawnText[],
  { isDerived, labels, start }: DiagramOutline,
  diagnostics: DiagnosticCollector,
): void {
  const rules = [start!, ...labels].filter(({ inert }) => !inert)
  const used = new Set(['0', '1', '1 s', ...rules.flatMap(({ text }) => listQuantities(text))].map(normalize))
  const computes = rules.some(({ text }) => /\w \* [\w(]|\) \* /.test(text))
  const reported = new Set<string>()
  for (const { kind, line, part, text } of texts) {
    if (reported.has(text) || diagnostics.hasFault(line, text)) continue
    const words = readWords(text)
    const own = rules
      .filter((rule) => rule.line === line && (isDerived || (rule.from === part.from && rule.to === part.to)))
      .flatMap((rule) => (kind === 'condition' && !/\[(?:else)?\]$/.test(rule.text) ? rule.text.trim() : []))
    // An arrow gets no rule that omits one of its numbers, but the rule may hold it in another form.
    const number = own.length > 0 && !isDerived ? undefined : findUnusedNumber(words, used)
    const isInterpreted =
      own.length > 0 && !own.includes(text) && diagnostics.all.some((each) => each.line === line && each.runsAs)
    const dropped = isInterpreted ? findDropped(words, own.join(' ')) : undefined
    const formula = kind === 'box' && !computes ? FORMULA_PATTERN.exec(text)?.[0] : undefined
    if (!number && !dropped && !formula) continue
    reported.add(text)
    const message = !dropped
      ? `No rule uses the ${number ?? 'formula'} in “${text}”.`
      : `“${text}” runs as “${own[0]}”, which does not cover “${dropped}”.`
    diagnostics.warn(line, message, isDerived ? {} : { parts: [part] })
  }
}
