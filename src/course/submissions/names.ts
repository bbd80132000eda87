// The ways in which different inputs write one learner's name.
import { normalizeName } from './submission.ts'

const listWords = (name: string): readonly string[] => normalizeName(name).match(/[\p{L}\p{M}\d]+/gu) ?? []

/** Is the same for a name in any order. */
export const sortWords = (name: string): string => listWords(name).toSorted().join(' ')

/** Removes a final remark in parentheses, such as “(late)”. */
export const removeRemark = (name: string): string => name.replace(/ \([^()]*\)$/, '')

/** A longer text is not a name. */
const MAX_WORDS = 10

const rotate = (words: readonly string[], separator: string): readonly string[] =>
  words.slice(0, MAX_WORDS).map((_, at) => [...words.slice(at), ...words.slice(0, at)].join(separator))

/** Writes a name from each of its words onward, so that `Kay Alan` matches `Alan Kay`. */
export const listOrders = (name: string): readonly string[] => rotate(name.split(' ').filter(Boolean), ' ')

/** Does the same without spaces or accents, so that `Kay, Alan` and `kayalan` match `Alan Kay`. */
export function listSpellings(name: string): readonly string[] {
  const unaccented = name.normalize('NFKD').replace(/[\u0300-\u036F]/g, '')
  return rotate(listWords(removeRemark(unaccented)).slice(0, MAX_WORDS), '')
}
