/** Number of values recorded with each occurrence of a part. */
const VALUES_PER_PART = 4
/** Columns per part: count, last time, last event, its four numbers, and a running hash of its event numbers. */
export const TALLY_COLUMNS = 8

/** Each part's occurrence count, and the time, event and values of its latest occurrence. */
export interface Tally {
  readonly counts: Float64Array
  /** NaN until the part first occurs. */
  readonly lastTime: Float64Array
  readonly lastEvent: Float64Array
  /** The four latest recorded values of each part. */
  readonly numbers: Float64Array
}

/** Allocates a tally for `fillTally`. */
export const createTally = (parts: number): Tally => ({
  counts: new Float64Array(parts),
  lastTime: new Float64Array(parts),
  lastEvent: new Float64Array(parts),
  numbers: new Float64Array(parts * VALUES_PER_PART),
})

/** Copies rows into the tally's columns. Counters are stored by row for cache locality. */
export function fillTally(into: Tally, rows: Float64Array): Tally {
  for (let part = 0; part < into.counts.length; part += 1) {
    const at = part * TALLY_COLUMNS
    const count = rows[at] as number
    into.counts[part] = count
    into.lastTime[part] = count === 0 ? NaN : (rows[at + 1] as number)
    into.lastEvent[part] = rows[at + 2] as number
    for (let i = 0; i < VALUES_PER_PART; i += 1) into.numbers[part * VALUES_PER_PART + i] = rows[at + 3 + i] as number
  }
  return into
}
