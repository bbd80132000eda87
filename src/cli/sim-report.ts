import { toRecords } from '../api/parameter-sweep.ts'
import type { RunRequest } from '../api/request.ts'
import { type FinishedRun, type InvariantViolation, summarizeRun } from '../api/single-run.ts'
import { formatSignificant } from '../base/units.ts'
import { type CsvField, formatCsv } from '../scenario/csv.ts'
import type { CliArguments } from './sim-arguments.ts'

/** Formats the run summary as JSON, merged with the fields of `more`. The field names are public. */
export const formatRunJson = (request: RunRequest, outcome: FinishedRun, more: object): string =>
  `${JSON.stringify({ ...summarizeRun(request, outcome), ...more }, undefined, 2)}\n`

/** Keeps the `count` items with the highest score, in their original order. */
export function keepWorst<Item>(items: readonly Item[], count: number, score: (item: Item) => number): readonly Item[] {
  const worst = new Set(items.toSorted((a, b) => score(b) - score(a)).slice(0, count))
  return items.filter((item) => worst.has(item))
}

/** Formats a text table. The first column is left-aligned and the others are right-aligned. */
export function formatTable(rows: readonly (readonly CsvField[])[]): string {
  const texts = rows.map((row) => row.map((field) => (typeof field === 'number' ? formatSignificant(field) : field)))
  const widths = (texts[0] ?? []).map((_, column) =>
    texts.reduce((max, row) => Math.max(max, row[column]?.length ?? 0), 0),
  )
  const padded = (text: string, column: number): string =>
    text[column === 0 ? 'padEnd' : 'padStart'](widths[column] ?? 0)
  return texts.map((row) => `  ${row.map(padded).join('  ')}`).join('\n')
}

/** Formats a header row and data rows. In JSON, each row is an object and missing values are null. */
export function formatRows(rows: readonly (readonly CsvField[])[], format: CliArguments['format']): string {
  if (format === undefined) return `${formatTable(rows)}\n`
  if (format === 'csv') return formatCsv(rows)
  const records = toRecords(rows)
  if (format === 'json') return `${JSON.stringify(records, undefined, 2)}\n`
  return records.map((record) => `${JSON.stringify(record)}\n`).join('')
}

/** The runner's output, its notices for stderr, and the findings that determine the exit status. */
export interface CliReport {
  readonly text: string
  readonly notices?: readonly string[]
  /** Reasons why the run stopped early. */
  readonly stopped: readonly string[]
  /** What was missed, and where to see it. */
  readonly missed?: readonly string[]
  readonly violations?: readonly InvariantViolation[]
}
