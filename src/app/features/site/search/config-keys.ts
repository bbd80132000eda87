import type { SearchEntry } from './entries.ts'
import { splitWords, tokenize } from './words.ts'

/** The maximum number of dotted segments in a key, as in “min.insync.replicas”. */
const MAX_SEGMENTS = 3

/** Keys of this many words are also found at the end of a longer name, such as an environment variable. */
const SUFFIX_WORDS = [3, 4, 5, 6, 7, 8]

/** Makes `waitDuration`, `wait-duration` and `WAIT_DURATION` equal. */
const normalize = (key: string): string => key.toLowerCase().replace(/[^a-z\d]/g, '')

/** Lists the runs of segments in each dotted path of the query. A plain word is not a key. */
function candidateKeys(query: string): string[] {
  const runs = (query.match(/[\w.-]+/g) ?? []).flatMap((path) => {
    const segments = path.split('.')
    return segments.flatMap((_, from) =>
      segments.slice(from, from + MAX_SEGMENTS).map((_, more) => segments.slice(from, from + more + 1).join('.')),
    )
  })
  const keys = runs.filter((run) => run === query || /[a-z][A-Z]|\w[_.-]\w/.test(run))
  const suffixes = keys.map(splitWords).flatMap((words) => SUFFIX_WORDS.map((count) => words.slice(-count).join('')))
  return [...keys, ...suffixes].map(normalize)
}

/**
 * Creates a function that finds the settings whose configuration keys occur in a query. The longest key comes first.
 * Among settings that share a key, the query's other words decide, as in “livenessProbe.periodSeconds”.
 */
export function createKeyLookup(entries: readonly SearchEntry[]): (query: string) => readonly SearchEntry[] {
  const keys = entries.flatMap((entry) => (entry.configKeys ?? []).map((key) => ({ entry, key: normalize(key) })))
  return (query) => {
    const candidates = new Set(candidateKeys(query))
    const words = new Set(tokenize(query))
    const shared = (text = '') => new Set(tokenize(text).filter((word) => words.has(word))).size
    return keys
      .filter(({ key }) => candidates.has(key))
      .map((hit) => ({ ...hit, context: 2 * shared(hit.entry.title) + shared(hit.entry.note) }))
      .sort((a, b) => b.key.length - a.key.length || b.context - a.context)
      .map(({ entry }) => entry)
  }
}
