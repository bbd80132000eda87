import { searchBreadthFirst } from '../../base/graph.ts'
import type { Value } from '../format/edit.ts'
import { MAX_NAME_LENGTH } from '../format/limits.ts'

/** Settings as they are written in the text, with their units. */
export type Settings = Readonly<Record<string, Value>>

/** The entry in an import's `missing` list that tells the user to add pool sizes. */
export const MISSING_POOLS_NOTICE = 'Connection pools: traces do not show their sizes, so a call has none.'

/** The title of a system from traces, which declare none. */
export const TRACES_TITLE = 'System from traces'

/** Returns a function that turns any text into a valid service name that it has not returned before. */
export function createNamer(taken: Iterable<string> = []): (text: string) => string {
  const used = new Set(['traffic', ...taken])
  return (text) => {
    const words = text.match(/[\p{L}\p{N}_][\p{L}\p{M}\p{N}_]*/gu) ?? ['service']
    const cut = (length: number): string =>
      words
        .join('-')
        .slice(0, length)
        .replace(/\p{Cs}$/u, '')
    let name = cut(MAX_NAME_LENGTH)
    for (let count = 2; used.has(name); count += 1) name = `${cut(MAX_NAME_LENGTH - 6)}-${count}`
    used.add(name)
    return name
  }
}

/** Returns the nodes that can be reached from `starts`, including them, nearest first. */
export function findReachable(
  edges: readonly { readonly from: string; readonly to: string }[],
  starts: readonly string[],
): readonly string[] {
  return [...searchBreadthFirst(starts, (node) => edges.flatMap(({ from, to }) => (from === node ? [to] : [])))]
}

const MAX_LISTED = 12

/** Lists names from the input in a notice, and counts those that would make it too long. */
export function listNames(names: readonly string[]): string {
  const listed = names
    .slice(0, MAX_LISTED)
    .map((name) => name.slice(-120))
    .join(', ')
  return names.length > MAX_LISTED ? `${listed} and ${names.length - MAX_LISTED} more` : listed
}
