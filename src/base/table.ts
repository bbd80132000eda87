/** A typed array that holds one field of every row. */
export type Column = Float64Array | Int32Array | Uint8Array

/** A column whose cells hold only the given small integers. 0, the value of a new cell, must be one of them. */
export type CodeColumn<Code extends number> = Uint8Array & { [row: number]: Code }

/** Declares a column of codes in a schema. */
export const codeColumn = <Code extends number>(): CodeColumn<Code> => new Uint8Array() as CodeColumn<Code>

/** A schema: an empty typed array for each field. */
export type Columns = Readonly<Record<string, Column>>

/**
 * A pool of rows stored as a struct of arrays. Rows are reused, so adding one allocates only when the table grows.
 * Growing replaces the columns: do not hold a reference to one across `addRow`.
 */
export type Table<C> = { -readonly [K in keyof C]: C[K] } & {
  /** Each row's generation, incremented on removal. An event that carries an older generation is stale. */
  generation: Int32Array
  /** A stack of removed rows; the first `freeCount` entries are valid. */
  freeRows: Int32Array
  freeCount: number
  /** The number of rows in use. */
  used: number
}

/** Creates an empty table. The capacity must be positive, and doubles whenever the table is full. */
export const table = <const C extends Columns>(columns: C, capacity = 64): Table<C> => ({
  ...allocateColumns(columns, capacity),
  generation: new Int32Array(capacity),
  freeRows: new Int32Array(capacity),
  freeCount: 0,
  used: 0,
})

/** Returns the index of an unused row. Its cells are not cleared, so the caller must initialize them. */
export function addRow(rows: Table<object>): number {
  const row = rows.freeCount > 0 ? rows.freeRows[--rows.freeCount]! : rows.used
  rows.used += 1
  if (row >= rows.generation.length) grow(rows as unknown as Record<string, Column>, rows.generation.length * 2)
  return row
}

/** Releases a row for reuse. The row must be in use. */
export function removeRow(rows: Table<object>, row: number): void {
  rows.generation[row]! += 1
  rows.freeRows[rows.freeCount] = row
  rows.freeCount += 1
  rows.used -= 1
}

function grow(columns: Record<string, Column>, length: number): void {
  for (const [name, column] of Object.entries(columns)) {
    if (ArrayBuffer.isView(column)) columns[name] = extendColumn(column, length)
  }
}

/** Allocates `length` rows for each column of a schema. */
export const allocateColumns = <C extends Columns>(columns: C, length: number): C =>
  Object.fromEntries(Object.entries(columns).map(([name, column]) => [name, extendColumn(column, length)])) as C

/** Returns a copy of a column, padded with zeros to `length`. */
export function extendColumn<A extends Column>(column: A, length: number): A {
  const copy = new (column.constructor as new (length: number) => A)(length)
  copy.set(column)
  return copy
}
