import type { StrategyColumn } from './data.ts'

/** The maximum number of cells in a result grid. */
export const MAX_CELLS = 60

/** Encodes the results as one character per grid cell. With large counts, a cell represents several operations. */
export function encodeResults(
  { all, incorrect, correct }: Pick<StrategyColumn, 'all' | 'correct' | 'incorrect'>,
  scale: number,
): string {
  const cellsFor = (count: number): number => (scale > MAX_CELLS ? (count * MAX_CELLS) / scale : count)
  // Rounding in opposite directions always fits the grid, and never hides an anomaly.
  const cells = 'o'.repeat(Math.floor(cellsFor(correct))) + 'x'.repeat(Math.ceil(cellsFor(incorrect)))
  return cells.padEnd(Math.floor(cellsFor(all)), '.')
}
