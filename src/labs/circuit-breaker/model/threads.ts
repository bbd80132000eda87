import { dequeue, enqueue, intRingBuffer, type RingBuffer } from '../../../base/ring-buffer.ts'

/**
 * Threads that read, modify and write shared state. With the lock, they enter the critical section one at a time.
 * Without it, a write based on a stale read can overwrite other threads' updates.
 */
export interface ThreadPool {
  /** Number of threads in the critical section. */
  inside: number
  /** Number of lost updates. */
  lost: number
  /** Thread that the next job gets. */
  turn: number
  /** Jobs that wait for the lock, or for a thread. */
  readonly queue: RingBuffer
}

export const createThreadPool = (): ThreadPool => ({ inside: 0, lost: 0, turn: 0, queue: intRingBuffer() })

/** Selects the next thread in round-robin order. */
export function nextThread(pool: ThreadPool, count: number): number {
  const thread = pool.turn < count ? pool.turn : 0
  pool.turn = thread + 1
  return thread
}

/** Returns true if the job enters the critical section now; otherwise queues it. */
export function enterOrQueue(pool: ThreadPool, job: number, max: number): boolean {
  if (pool.inside < max && pool.queue.size === 0) {
    pool.inside += 1
    return true
  }
  enqueue(pool.queue, job)
  return false
}

/** Leaves the critical section. Returns the queued job that enters next, or −1. */
export function leaveAndDequeue(pool: ThreadPool, max: number): number {
  pool.inside -= 1
  if (pool.inside >= max) return -1
  const job = dequeue(pool.queue)
  if (job >= 0) pool.inside += 1
  return job
}

/** Plain data: primitives, typed arrays and nested records. */
type Fields = Record<string, unknown>

/**
 * Writes the fields that differ between `snapshot` and `updated` to `shared`. Returns how many of them overwrote
 * another thread's change.
 */
export function writeBack(shared: object, snapshot: object, updated: object): number {
  if (ArrayBuffer.isView(updated))
    return writeBackElements(shared as Uint8Array, snapshot as Uint8Array, updated as Uint8Array)
  const [now, before, after] = [shared, snapshot, updated] as [Fields, Fields, Fields]
  let wiped = 0
  for (const key of Object.keys(after)) {
    const value = after[key]
    if (typeof value !== 'object' || value === null) {
      if (value === before[key]) continue
      if (now[key] !== before[key]) wiped += 1
      now[key] = value
    } else if (resized(before[key] as object, value) || resized(now[key] as object, value)) now[key] = value
    else wiped += writeBack(now[key] as object, before[key] as object, value)
  }
  return wiped
}

/** Does the same for a typed array, whose indexes `Object.keys` would first turn into strings. */
function writeBackElements(now: Uint8Array, before: Uint8Array, after: Uint8Array): number {
  let wiped = 0
  for (let index = 0; index < after.length; index += 1) {
    if (after[index] === before[index]) continue
    if (now[index] !== before[index]) wiped += 1
    now[index] = after[index]!
  }
  return wiped
}

const resized = (old: object, value: object): boolean =>
  ArrayBuffer.isView(value) && (old as Uint8Array).length !== (value as unknown as Uint8Array).length
