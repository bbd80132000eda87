/** Range of the distance between neighbouring cells, in pixels. */
const MIN_PITCH = 8
const MAX_PITCH = 40
/** Keeps a pile cheap to redraw on every frame. */
const MAX_CELLS = 240

interface PileGrid {
  readonly columns: number
  readonly pitch: number
  readonly itemsPerCell: number
}

/** Returns the grid with the largest cells that holds `capacity` items, preferring one in which `limit` ends a row. */
export function fitPile(capacity: number, width: number, height: number, limit = 0): PileGrid {
  const rows = Math.max(1, Math.floor(height / MIN_PITCH))
  const places = Math.max(1, Math.min(MAX_CELLS, Math.floor(width / MIN_PITCH) * rows))
  const itemsPerCell = Math.max(1, Math.ceil(capacity / places))
  const cells = Math.ceil(capacity / itemsPerCell)
  const pitchOf = (columns: number): number => Math.min(MAX_PITCH, width / columns, height / Math.ceil(cells / columns))
  const score = (columns: number): number =>
    pitchOf(columns) * (Math.ceil(limit / itemsPerCell) % columns === 0 ? 1.4 : 1)
  let columns = 1
  for (let next = 2; next <= width / MIN_PITCH; next += 1) if (score(next) >= score(columns)) columns = next
  return { columns, pitch: Math.floor(pitchOf(columns)), itemsPerCell }
}

/** Doubles `least` until it holds every count, so that a growing pile is rarely rescaled. */
export function growCapacity(least: number, ...counts: readonly number[]): number {
  let capacity = Math.max(1, least)
  while (capacity < Math.max(...counts)) capacity *= 2
  return capacity
}
