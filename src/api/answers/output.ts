// What the CLI prints and the page saves.
import { formatCsv } from '../../scenario/csv.ts'
import type { CheckedAnswer, GradebookRow } from '../answer-types.ts'

const fields = [
  'source',
  'name',
  'lab',
  'task',
  'verdict',
  'reason',
  'referenceShownFirst',
  'sameAs',
  'details',
] as const

export const formatAnswersCsv = (rows: readonly CheckedAnswer[]): string =>
  formatCsv([fields, ...rows.map((row) => fields.map((field) => String(row[field] ?? '')))])

export const formatGradebookCsv = (rows: readonly GradebookRow[]): string =>
  formatCsv([
    ['key', 'name', 'email', ...Object.keys(rows[0]?.items ?? {}), 'total'],
    ...rows.map(({ key, name, email, items, total }) => [key, name, email, ...Object.values(items), total]),
  ])

/** Explains each row that could not be judged. */
export const listProblems = (rows: readonly CheckedAnswer[]): readonly string[] =>
  rows.flatMap(({ source, verdict, reason }) =>
    verdict === 'unreadable' || verdict === 'error' ? `${source}: ${reason}` : [],
  )
