import {
  dropFront,
  enqueue,
  floatRingBuffer,
  intRingBuffer,
  type RingBuffer,
  removeAt,
  valueAt,
} from '../../base/ring-buffer.ts'
import type { Millis } from '../../base/units.ts'

/** A FIFO queue of item IDs and their arrival times. Change it only through this module, which keeps both aligned. */
export interface TimedQueue extends Readonly<RingBuffer> {
  readonly arrivals: RingBuffer
}

/** Creates an empty queue. */
export function createTimedQueue(): TimedQueue {
  // A literal, unlike a spread, has the same hidden class as a queue restored from a snapshot.
  const { items, head, size } = intRingBuffer()
  return { items, head, size, arrivals: floatRingBuffer() }
}

/** Appends an item that arrives at `now`. */
export function pushItem(line: TimedQueue, item: number, now: Millis): void {
  enqueue(line, item)
  enqueue(line.arrivals, now)
}

/** Returns the item at `index`, where 0 is the oldest, or −1 past the end. */
export const itemAt = (line: TimedQueue, index: number): number => (index < line.size ? valueAt(line, index) : -1)

/** Returns the arrival time of the item at `index`, or NaN past the end. */
export const arrivalTimeAt = (line: TimedQueue, index: number): Millis =>
  index < line.size ? valueAt(line.arrivals, index) : NaN

/** Removes the oldest item, if there is one. */
export function removeOldest(line: TimedQueue): void {
  if (line.size === 0) return
  dropFront(line, 1)
  dropFront(line.arrivals, 1)
}

/** Removes the item at `index`, which must be less than `size`. */
export function removeItemAt(line: TimedQueue, index: number): void {
  removeAt(line, index)
  removeAt(line.arrivals, index)
}

/** Returns the position of `item`, or −1 if it is not queued. */
export function indexOfItem(line: TimedQueue, item: number): number {
  for (let index = 0; index < line.size; index += 1) if (valueAt(line, index) === item) return index
  return -1
}

/** Removes `item` from any position. Returns false if it is not queued. */
export function removeItem(line: TimedQueue, item: number): boolean {
  const index = indexOfItem(line, item)
  if (index >= 0) removeItemAt(line, index)
  return index >= 0
}
