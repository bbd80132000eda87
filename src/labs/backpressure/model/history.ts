/** Admission results, encoded for a typed array. */
export const ACCEPTED = 0
export const REJECTED = 1
export const BLOCKED = 2
/** Accepted by dropping the oldest item. */
export const REPLACED_OLDEST = 3

const RING_SIZE = 64

/** Ring buffer of recent arrivals, shown in the Why panel. */
export interface RecentArrivals {
  readonly producer: Uint8Array
  readonly result: Uint8Array
  readonly event: Float64Array
  total: number
}

export const createRecentArrivals = (): RecentArrivals => ({
  producer: new Uint8Array(RING_SIZE),
  result: new Uint8Array(RING_SIZE),
  event: new Float64Array(RING_SIZE),
  total: 0,
})

export function recordArrival(recent: RecentArrivals, producer: number, result: number, event: number): void {
  const at = recent.total % RING_SIZE
  recent.producer[at] = producer
  recent.result[at] = result
  recent.event[at] = event
  recent.total += 1
}

/** Returns the ring indices of the last `max` arrivals, oldest first. */
export function recentIndices({ total }: RecentArrivals, max: number): number[] {
  const count = Math.min(total, max, RING_SIZE)
  return Array.from({ length: count }, (_, i) => (total - count + i) % RING_SIZE)
}
