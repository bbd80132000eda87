// The ways in which different inputs write one learner's name.
import { normalizeName } from './submission.ts'

const listWords = (name: string): readonly string[] => normalizeName(name).match(/[\p{L}\p{M}\d]+/gu) ?? []

/** Is the same for a name in any order. */
export const sortWords = (name: string): string => listWords(name).toSorted().join(' ')

/** Removes a final remark in parentheses, such as “(late)”. */
export const removeRemark = (name: string): string => name.replace(/ \([^()]*\)$/, '')

/** Removes a remark, and turns “Hamilton, Margaret” into “margaret hamilton”. */
export const toPlainName = (name: string): string =>
  removeRemark(normalizeName(name)).replace(/^([^,]+), ?([^,]+)$/, '$2 $1')

export const toLogin = (text: string): string => text.normalize('NFKD').replace(/[^\p{L}\d]/gu, '')

/** A longer text is not a name. */
const MAX_WORDS = 10

/** Canvas joins the surname and the given names, as in `backusjohn`. Any word but the first may start the surname. */
export function listLogins(name: string): readonly string[] {
  const words = toPlainName(name).split(' ')
  if (words.length > MAX_WORDS) return []
  return words.slice(1).map((_, at) => toLogin([...words.slice(at + 1), ...words.slice(0, at + 1)].join('')))
}
