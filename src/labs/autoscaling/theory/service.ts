import { dequeue, enqueue, intRingBuffer, type RingBuffer } from '../../../base/ring-buffer.ts'

/** A worker pool with a FIFO queue of request IDs. Each worker handles one request at a time. */
export interface Service {
  /** Number of busy workers. */
  busy: number
  readonly queue: RingBuffer
}

export const createService = (): Service => ({ busy: 0, queue: intRingBuffer() })

/** Enqueues a request, or returns false if the queue is full. Call `takeNextRequest` afterwards to start it. */
export function offerRequest(to: Service, call: number, workers: number, capacity: number): boolean {
  const waits = to.queue.size > 0 || to.busy >= workers
  if (waits && to.queue.size >= capacity) return false
  enqueue(to.queue, call)
  return true
}

/**
 * Assigns the oldest queued request to a free worker. Returns its ID, or −1 if there is no request or no free worker.
 */
export function takeNextRequest(from: Service, workers: number): number {
  if (from.busy >= workers || from.queue.size === 0) return -1
  from.busy += 1
  return dequeue(from.queue)
}

/** Marks a worker as free after it completes a request. */
export function releaseWorker(at: Service): void {
  at.busy -= 1
}
