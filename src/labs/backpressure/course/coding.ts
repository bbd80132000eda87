import { metric } from '../../../contract/declare.ts'
import type { CodingTask } from '../../../course/model/coding-task.ts'
import type { params } from '../params/index.ts'
import solution from '../solution/bounded-queue.ts?raw'
import { rules } from './coding-rules.ts'

const skeleton = `export interface Config {
  /** Maximum depth (number of queued items). */
  capacity: number
  /** Backpressure starts above this depth. */
  highWatermark: number
  /** It ends below this depth, or when the queue is empty. */
  lowWatermark: number
}

export class BoundedQueue<T> {
  /**
   * Read after each call, and signalled to the producers.
   * rejecting: the queue is full.
   * pressuring: backpressure is on, but there is space.
   * accepting: backpressure is off.
   */
  state: 'accepting' | 'pressuring' | 'rejecting' = 'accepting'
  private readonly items: T[] = []

  constructor(private readonly config: Config) {}

  /** Queues an item, or returns false if the queue is full. */
  offer(item: T): boolean {
    this.items.push(item)
    return true
  }

  /** Removes the oldest item. Never called on an empty queue. */
  take(): T | undefined {
    return this.items.shift()
  }
}
`

export const codingTask: CodingTask<typeof params> = {
  kind: 'code',
  key: 'code',
  difficulty: 'easy',
  title: 'Bounded queue',
  problem:
    'Write a **bounded queue** with two watermarks. Producers pause unless its state is “accepting”. The skeleton grows ' +
    'without limit and never tells them to pause.',
  starter: { design: skeleton },
  scenario: { preset: 'slow-consumer' },
  requirements: rules,
  hints: [
    'Signals take time to reach the producers, so offer() must check the capacity itself. Accept an item whenever it fits.',
    'Compute the state in one method, and call it after every change of the depth, in both offer() and take().',
    'Between the watermarks, the depth alone does not decide the state. Stay in “accepting” if you were, and otherwise ' +
      'report “pressuring”.',
  ],
  hintsFor: {
    bound: [1],
    high: [2],
    low: [2, 3],
    hysteresis: [3],
    empty: [2],
    full: [2],
    order: 'Add items at the end of an array, and take them from its start.',
  },
  reference: { design: solution },
  explanation:
    'The capacity protects the queue, and the watermarks warn the producers early. Between the watermarks it keeps its ' +
    'previous decision. That is hysteresis, and it stops the signal from flapping. Its broadcast and Producer are not ' +
    'needed for this task.',
  screen: { metrics: [metric('Served', 'served', 'items', { tone: 'fine' }), 'lost', 'depth'], chart: 'depth' },
}
