import { abandon, type OfferResult, offer, take } from '../../../src/engines/backpressure/operations.ts'
import {
  type BoundedQueue,
  createQueue,
  type QueueConfig,
  type Signal,
  signalOf,
} from '../../../src/engines/backpressure/queue.ts'
import { defaultWatermarks } from '../../../src/engines/backpressure/watermarks.ts'
import { queueDepth } from './readings.ts'

/** Config for a queue that rejects when full, with RFC 8289's CoDel defaults. */
export const plain: QueueConfig = {
  ...defaultWatermarks(10),
  overflow: 'reject',
  target: 5,
  interval: 100,
  holdBack: 0,
}

/** Drives a queue and logs each transition with its depth. */
export class Driver {
  readonly queue: BoundedQueue = createQueue(0)
  readonly story: string[] = []
  readonly config: QueueConfig
  now = 0

  constructor(config: QueueConfig) {
    this.config = config
  }

  get depth(): number {
    return queueDepth(this.queue)
  }

  get signal(): Signal {
    return signalOf(this.queue.state)
  }

  offer(item: number, now = this.now): OfferResult {
    this.now = now
    const offered = offer(this.queue, this.config, item, now)
    this.#note()
    return offered
  }

  offerMany(count: number): void {
    for (let item = 0; item < count; item += 1) this.offer(item)
  }

  take(now = this.now): number {
    this.now = now
    const item = take(this.queue, this.config, now)
    this.#note()
    return item
  }

  takeMany(count: number): void {
    for (let i = 0; i < count; i += 1) this.take()
  }

  abandon(item: number): boolean {
    return abandon(this.queue, item)
  }

  #note(): void {
    const { trail } = this.queue
    for (let i = 0; i < trail.count; i += 1) this.story.push(`${trail.edges[i]} ${trail.numbers[i * 4]}`)
  }
}
