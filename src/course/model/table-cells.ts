import { formatNumber } from '../../base/units.ts'
import { cellKey, type SolvedCell, type SolvedRow, type SolvedTable, type TableColumn } from './table-task.ts'

/** The longest text that a cell accepts. */
export const MAX_ENTRY_LENGTH = 40

/** A cell that the learner fills in. */
export interface InputCell extends SolvedCell {
  readonly key: string
  /** The row and column labels: "Node 2, Dead at". */
  readonly name: string
  readonly column: Exclude<TableColumn, { kind: 'given' }>
}

/** Returns the cell at a row and column, or its text if the task provides it. */
export function cellAt(row: SolvedRow, column: TableColumn): InputCell | string {
  const cell = row.cells[column.key]
  if (typeof cell === 'string' && column.kind === 'given') return cell
  if (typeof cell !== 'object' || column.kind === 'given')
    throw new Error(`The row “${row.label}” has no value for “${column.label}”.`)
  return { ...cell, key: cellKey(row, column), name: `${row.label}, ${column.label}`, column }
}

/** Lists the cells that the learner fills in, row by row. */
export const listInputCells = ({ rows, columns }: SolvedTable): readonly InputCell[] =>
  rows.flatMap((row) => columns.map((column) => cellAt(row, column))).filter((cell) => typeof cell !== 'string')

/** Formats a cell's correct value as it could be typed. */
export const formatAnswer = ({ value }: InputCell): string => (typeof value === 'number' ? formatNumber(value) : value)
