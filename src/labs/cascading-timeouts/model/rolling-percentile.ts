/** The newest values of a series, kept sorted so that a percentile can be read for every request. */
export interface RollingPercentile {
  /** A ring buffer in arrival order. */
  readonly recent: Float64Array
  readonly sorted: Float64Array
  /** Number of values recorded, including those that have left the window. */
  total: number
}

export const createRollingPercentile = (capacity: number): RollingPercentile => ({
  recent: new Float64Array(capacity),
  sorted: new Float64Array(capacity),
  total: 0,
})

/** Adds a value, which replaces the oldest one if the window is full. `value` must not be NaN. */
export function addRollingValue(window: RollingPercentile, value: number): void {
  const { recent, sorted, total } = window
  const slot = total % recent.length
  const last = Math.min(total, recent.length - 1)
  // The entry of the oldest value, or the first unused one, moves to where the new value belongs.
  let at = total < recent.length ? total : 0
  while (at < last && sorted[at] !== recent[slot]) at += 1
  for (; at > 0 && sorted[at - 1]! > value; at -= 1) sorted[at] = sorted[at - 1]!
  for (; at < last && sorted[at + 1]! < value; at += 1) sorted[at] = sorted[at + 1]!
  sorted[at] = value
  recent[slot] = value
  window.total += 1
}

/** Returns the nearest-rank percentile for a `fraction` from 0 to 1, or NaN if there are no values. */
export function readRollingPercentile({ sorted, total }: RollingPercentile, fraction: number): number {
  const count = Math.min(total, sorted.length)
  return count === 0 ? NaN : sorted[Math.max(0, Math.ceil(fraction * count) - 1)]!
}
