import type { Random } from '../../../sim/random.ts'
import { createService, offerRequest, releaseWorker, type Service, takeNextRequest } from './service.ts'

/** Queue capacity: a power of two that no stable pool will fill. */
const QUEUE_CAPACITY = 1 << 20

/** State of an M/M/c queue with a mean service time of 1. */
export interface Pool {
  readonly service: Service
  readonly servers: number
  readonly load: number
  /** Min-heap of the completion times of in-flight requests. */
  readonly ends: Float64Array
  /** Ring buffer of arrival times, indexed by request number. */
  readonly arrivedAt: Float64Array
  now: number
  next: number
  arrival: number
  /** Per-batch totals: requests started, requests that waited, and total waiting time. */
  begun: number
  waited: number
  waits: number
}

/** Creates an idle pool with an offered load in erlangs. */
export const createPool = (servers: number, load: number, random: Random): Pool => ({
  service: createService(),
  servers,
  load,
  ends: new Float64Array(servers + 1),
  arrivedAt: new Float64Array(QUEUE_CAPACITY),
  now: 0,
  next: 0,
  arrival: random.exponential(1 / load),
  begun: 0,
  waited: 0,
  waits: 0,
})

/** Resets the totals and simulates a batch of arrivals. */
export function serveRequests(pool: Pool, requests: number, random: Random): void {
  pool.begun = 0
  pool.waited = 0
  pool.waits = 0
  const until = pool.next + requests
  while (pool.next < until) {
    const { busy } = pool.service
    const end = busy > 0 ? (pool.ends[0] as number) : Infinity
    pool.now = Math.min(end, pool.arrival)
    if (end <= pool.arrival) {
      releaseWorker(pool.service)
      removeEarliest(pool.ends, busy)
    } else arrive(pool, random)
    begin(pool, random)
  }
}

function arrive(pool: Pool, random: Random): void {
  const number = pool.next % QUEUE_CAPACITY
  pool.arrivedAt[number] = pool.now
  if (!offerRequest(pool.service, number, pool.servers, QUEUE_CAPACITY - 1)) throw new Error('the pool is not stable')
  pool.next += 1
  pool.arrival = pool.now + random.exponential(1 / pool.load)
}

function begin(pool: Pool, random: Random): void {
  const call = takeNextRequest(pool.service, pool.servers)
  if (call < 0) return
  const wait = pool.now - (pool.arrivedAt[call] as number)
  pool.begun += 1
  pool.waits += wait
  if (wait > 0) pool.waited += 1
  add(pool.ends, pool.service.busy - 1, pool.now + random.exponential(1))
}

/** Inserts a value into a min-heap of `size` entries. */
function add(heap: Float64Array, size: number, value: number): void {
  let at = size
  while (at > 0) {
    const parent = (at - 1) >> 1
    if ((heap[parent] as number) <= value) break
    heap[at] = heap[parent] as number
    at = parent
  }
  heap[at] = value
}

/** Removes the minimum from a heap of `size` entries. */
function removeEarliest(heap: Float64Array, size: number): void {
  const last = heap[size - 1] as number
  let at = 0
  for (let child = 1; child < size - 1; child = 2 * at + 1) {
    if (child + 1 < size - 1 && (heap[child + 1] as number) < (heap[child] as number)) child += 1
    if ((heap[child] as number) >= last) break
    heap[at] = heap[child] as number
    at = child
  }
  heap[at] = last
}
