import {
  addToAll,
  clear,
  dropFront,
  enqueue,
  floatRingBuffer,
  front,
  type RingBuffer,
  valueAt,
} from '../../base/ring-buffer.ts'
import type { LimiterAlgorithm } from './algorithm.ts'
import { minTimeIncrement, setDecision, setRejected } from './decision.ts'

/**
 * A queue that releases one request every 1 ÷ `rate`. A request proceeds immediately if the limiter is idle, waits in
 * one of `capacity` slots, or is rejected. A burst of 1 + capacity is accepted, as in NGINX. A cost of n uses n
 * intervals and n slots.
 */
export interface LeakyQueueConfig {
  readonly kind: 'leakyQueue'
  readonly rate: number
  readonly capacity: number
}

/** Leaky queue state. `free` is the earliest release time for a new request. */
export interface LeakyQueue {
  /** Release time of each occupied slot, earliest first. */
  readonly waiting: RingBuffer
  free: number
  /** Release and arrival times of the last accepted request. `last` is used only to detect clock rollbacks. */
  release: number
  last: number
}

/** Drops entries whose release time has been reached and returns the number of occupied slots. */
export function occupiedSlots(queue: LeakyQueue, now: number): number {
  while (queue.waiting.size > 0 && front(queue.waiting) <= now) dropFront(queue.waiting, 1)
  return queue.waiting.size
}

/** Leaky bucket as a queue. Accepted requests are delayed so that they leave at least 1 ÷ rate apart. */
export const leakyQueue: LimiterAlgorithm<LeakyQueueConfig, LeakyQueue> = {
  create: (_config, now) => ({ waiting: floatRingBuffer(), free: now, release: now, last: now }),

  reset(_config, queue, now) {
    clear(queue.waiting)
    queue.free = now
    queue.release = now
    queue.last = now
  },

  isIdle: (_config, queue, now) => queue.free <= now,

  check(config, queue, now, cost, decision) {
    const { capacity, rate } = config
    if (now < queue.last) shiftTimestamps(queue, now)
    const taken = occupiedSlots(queue, now)
    const free = queue.free > now ? queue.free - now : 0
    if (cost > capacity + 1) return setRejected(decision, 'cost', remainingQuota(config, taken, free), Infinity, free)
    const passes = free === 0 || (free < Infinity && taken + cost <= capacity)
    const left = capacity - taken - (passes && free > 0 ? cost : 0)
    const retryAfter = passes ? 0 : waitFor(config, queue, now, cost, taken)
    const reset = passes ? free + cost / rate : free
    setDecision(decision, passes ? 'none' : 'limit', wholeRequests(left), retryAfter, reset, passes ? free : 0)
  },

  take(config, queue, now, cost) {
    const release = queue.free > now ? queue.free : now
    if (release > now) for (let i = 0; i < cost; i += 1) enqueue(queue.waiting, release)
    queue.free = freeAfter(release, cost / config.rate)
    queue.release = release
    queue.last = now
  },

  /**
   * Queued requests keep their release times, as in NGINX. The rest of the last interval is rescaled to the new rate.
   */
  reconfigure(from, to, queue, now) {
    if (now < queue.last) shiftTimestamps(queue, now)
    const since = queue.release > now ? queue.release : now
    if (queue.free <= since) return
    // An interval at rate 0 never ends, and no part of it has passed.
    const left = from.rate > 0 ? (queue.free - since) * from.rate : 1
    queue.free = freeAfter(since, left / to.rate)
  },
}

/** Returns how many more requests would be accepted: the free slots, plus one if the limiter is idle. */
const remainingQuota = (config: LeakyQueueConfig, taken: number, free: number): number =>
  wholeRequests(config.capacity - taken) + (free === 0 ? 1 : 0)

/** Rounds the remaining capacity down. It is clamped to 0 because lowering the capacity can make it negative. */
const wholeRequests = (slots: number): number => (slots > 0 ? Math.floor(slots) : 0)

/** The end of an interval that begins at `release`, rounded so that no gap is shorter than the interval. */
function freeAfter(release: number, interval: number): number {
  const free = release + interval
  return free - release < interval ? freeLater(release, interval) : free
}

function freeLater(release: number, interval: number): number {
  let free = release + interval
  for (let more = minTimeIncrement(release, interval); free - release < interval; more *= 2) free += more
  return free
}

/** Shifts all timestamps after a clock rollback to `now`. */
function shiftTimestamps(queue: LeakyQueue, now: number): void {
  addToAll(queue.waiting, now - queue.last)
  queue.free += now - queue.last
  queue.release += now - queue.last
  queue.last = now
}

/**
 * Returns the time until enough slots are free, or until the limiter is idle if the cost exceeds the queue capacity.
 */
function waitFor(config: LeakyQueueConfig, queue: LeakyQueue, now: number, cost: number, taken: number): number {
  if (queue.free === Infinity) return Infinity
  const leaving = Math.ceil(taken + cost - config.capacity)
  const due = leaving > taken ? queue.free : valueAt(queue.waiting, leaving - 1)
  const wait = due - now
  return now + wait < due ? extendWait(due, now, wait) : wait
}

/** Extends a retry delay that floating-point rounding made too short. */
function extendWait(due: number, now: number, wait: number): number {
  let longer = wait
  for (let more = minTimeIncrement(now, wait); now + longer < due; more *= 2) longer += more
  return longer
}
