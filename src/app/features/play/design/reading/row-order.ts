import type { ReadingRow } from '../../../../../contract/design/design-reading.ts'

/** The order of the table's rows. */
export const RANKS = { firstQuestion: 0, question: 1, unread: 2, warned: 3, read: 4, withoutEffect: 5 } as const

/** `asked` has the rows with a question, the most urgent first. */
export function rankRow(row: ReadingRow, asked: readonly ReadingRow[], hasWarning: boolean): number {
  if (asked.includes(row)) return row === asked[0] ? RANKS.firstQuestion : RANKS.question
  if (row.status === 'unread') return RANKS.unread
  if (hasWarning) return RANKS.warned
  return row.hasNoEffect ? RANKS.withoutEffect : RANKS.read
}
