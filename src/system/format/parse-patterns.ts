import { sum } from '../../base/math.ts'
import { decimal, type Field, integer } from './field.ts'
import { MAX_PATTERNS, MAX_REPEAT } from './limits.ts'
import type { Entry, Mapping, SpecReader } from './reader.ts'
import type { CallCounts } from './types.ts'
import { quote, suggest } from './values.ts'

const weightField = decimal('Weight', 'How often requests follow the pattern.', { default: 1, min: 0, max: 1_000_000 })
const timeField = decimal('Time', 'The relative service time.', { default: 1, min: 0.001, max: 1_000_000 })
const countField = integer('Count', 'How often they make the call.', { default: 1, min: 0, max: MAX_REPEAT })

/** The ratio of an operation's requests that follow each pattern, by its name. */
export type Patterns = ReadonlyMap<string, number>

/** Reads the `patterns` of a service or operation. */
export function readPatterns(reader: SpecReader, { entries, values }: Mapping): Patterns {
  const declared = entries.get('patterns')
  const timed = entries.get('patternTimes')
  if (timed && !declared) reader.report(timed, '“patternTimes” applies only with “patterns”.')
  if (!declared) return new Map()
  const listed = reader.entries(declared)
  const excess = listed[MAX_PATTERNS]
  if (excess) reader.report(excess, `There are ${listed.length} patterns, and the limit is ${MAX_PATTERNS}.`)
  const weights = listed.slice(0, MAX_PATTERNS).map((entry) => reader.value(entry, weightField) as number)
  const total = sum(weights)
  if (total === 0) reader.report(declared, '“patterns” needs a weight above 0, as in { hit: 9, miss: 1 }.')
  const shares = weights.map((weight) => weight / total)
  values['patterns'] = shares
  const patterns = new Map(shares.map((share, index) => [listed[index]!.key, share]))
  if (timed) {
    const times = readByPattern(reader, timed, patterns, timeField, 1)
    const mean = sum(shares.map((share, index) => share * times[index]!))
    values['patternTimes'] = times.map((time) => time / mean)
  }
  return patterns
}

/** Reads a number for each pattern. Those that are not named get `absent`. */
function readByPattern(
  reader: SpecReader,
  declared: Entry,
  patterns: Patterns,
  field: Field,
  absent: number,
): readonly number[] {
  const names = [...patterns.keys()]
  const numbers = names.map(() => absent)
  const listed = reader.entries(declared)
  if (listed.length === 0) reader.report(declared, `${quote(declared.key)} must name a pattern, as in { miss: 2 }.`)
  for (const entry of listed) {
    const { key } = entry
    if (patterns.has(key)) numbers[names.indexOf(key)] = reader.value(entry, field) as number
    else reader.report(entry, `Unknown pattern ${quote(key)}. ${suggest(key, names) || 'Declare it in “patterns”.'}`)
  }
  return numbers
}

/** Reads the `counts` of a call. */
export function readCounts(reader: SpecReader, declared: Entry, patterns: Patterns): CallCounts {
  const byPattern = readByPattern(reader, declared, patterns, countField, 0)
  const shares = [...patterns.values()]
  return {
    byPattern,
    mean: sum(shares.map((share, index) => share * byPattern[index]!)),
    share: sum(shares.filter((_, index) => byPattern[index]! > 0)) / sum(shares),
  }
}
