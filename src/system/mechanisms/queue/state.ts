import type { Millis } from '../../../base/units.ts'
import type { Replica } from '../../model/controllers/pool.ts'
import type { Status } from '../../model/machines/status.ts'
import { type Broker, createBroker } from './broker.ts'

/** Exponentially decaying counts that cover the last seconds, or the last few messages if messages are infrequent. */
interface Outcomes {
  /** Messages that were processed, and those that were dead-lettered or came from outside and were rejected. */
  processed: number
  lost: number
  /** Deliveries that began. `repeated`, `failed` and `expired` also count deliveries. */
  delivered: number
  /** Redeliveries of a message. */
  repeated: number
  failed: number
  /** Deliveries that were still running when the visibility timeout expired. */
  expired: number
  /** Deliveries that were killed, and those that succeeded after another had. */
  killed: number
  duplicates: number
}

/** The messages published and the deliveries begun in one second. */
interface Activity {
  published: number
  delivered: number
  /** The number of messages published, keyed by the index of the producing service. */
  readonly byProducer: Record<number, number>
}

export const noActivity = (): Activity => ({ published: 0, delivered: 0, byProducer: {} })

export interface QueueState {
  readonly broker: Broker
  /** When the pending `expire` event is due, or Infinity. */
  timerAt: Millis
  /** Incremented when the queue's own rate changes, to invalidate its pending arrival. */
  generation: number
  /** Deliveries that hold a worker, including expired ones. */
  running: number
  /** Message counts over the whole run, by outcome. */
  rejected: number
  processed: number
  deadLettered: number
  /** Those of `rejected` that came from outside, so that no client request failed for them. */
  dropped: number
  /** Sum of the ages at which messages were processed, and the number of those that were overdue by then. */
  latency: Millis
  late: number
  /** `redelivered` counts deliveries after a message's first, and `duplicates` counts successes after its first. */
  redelivered: number
  duplicates: number
  /** Deliveries whose process ended before they did. */
  killed: number
  /** Whether the latest delivery that failed was killed. */
  wasLastKilled: boolean
  /** The exponentially weighted count, sum and sum of squares of delivery durations. */
  readonly durations: { count: number; sum: number; squares: number }
  /** Decaying sums of messages published by services and of elapsed seconds. Their ratio estimates the publish rate. */
  readonly produced: { count: number; seconds: number }
  /** For how many consecutive seconds messages have waited while more arrived than the consumer can process. */
  overloadedSeconds: number
  /**
   * For each dead-lettered message without a successful delivery, the number of its deliveries that are still running.
   * The key is the message's row and generation.
   */
  readonly unfinished: Record<string, number>
  /** The messages of the bursts whose backlog has not drained, and the number that were stored before them. */
  readonly burst: { messages: number; before: number }
  readonly recent: Outcomes
  /** Counts of ended and failed deliveries. They decay per delivery, so they do not depend on the message rate. */
  readonly latest: { ended: number; failed: number }
  thisSecond: Activity
  lastSecond: Activity
  /** The number of stored messages that are overdue, updated every second. */
  overdue: number
  /** Stored messages that are or will become overdue: invisible for too long, or in a backlog that keeps growing. */
  stranded: number
  status: Status
  lastProcessedAt: Millis
  lastRejectedAt: Millis
  /** Number of the request whose message last failed, expired or was lost. */
  lastFailedRequest: number
}

export interface Messaging {
  readonly queues: readonly QueueState[]
  /** By service: 1 while a `poll` event is pending, and the slot at which the search for a free worker starts. */
  readonly isPolling: Uint8Array
  readonly position: Int32Array
  /** Messages from outside. Each takes a request number, so that it has a trace. */
  external: number
  /** Whether a delivery was put off because the run held too many calls. */
  isPaused: boolean
}

const createQueue = (now: Millis): QueueState => ({
  broker: createBroker(),
  timerAt: Infinity,
  generation: 0,
  running: 0,
  rejected: 0,
  processed: 0,
  deadLettered: 0,
  dropped: 0,
  latency: 0,
  late: 0,
  redelivered: 0,
  duplicates: 0,
  killed: 0,
  wasLastKilled: false,
  durations: { count: 0, sum: 0, squares: 0 },
  produced: { count: 0, seconds: 0 },
  overloadedSeconds: 0,
  unfinished: {},
  burst: { messages: 0, before: 0 },
  recent: { processed: 0, lost: 0, delivered: 0, repeated: 0, failed: 0, expired: 0, killed: 0, duplicates: 0 },
  latest: { ended: 0, failed: 0 },
  thisSecond: noActivity(),
  lastSecond: noActivity(),
  overdue: 0,
  stranded: 0,
  status: 'healthy',
  lastProcessedAt: now,
  lastRejectedAt: -Infinity,
  lastFailedRequest: 0,
})

export const createMessaging = (queues: number, services: number, now: Millis): Messaging => ({
  queues: Array.from({ length: queues }, () => createQueue(now)),
  isPolling: new Uint8Array(services),
  position: new Int32Array(services),
  external: 0,
  isPaused: false,
})

/** Adds up a figure over all queues. */
export function sumQueues({ queues }: Messaging, read: (queue: QueueState) => number): number {
  let sum = 0
  for (const queue of queues) sum += read(queue)
  return sum
}

/** The messages that are waiting or in flight. */
export const storedIn = ({ broker }: QueueState): number => broker.messages.used

/** Whether a replica's workers take messages: its process has started, and is not being stopped. */
export const isConsuming = ({ isListening, phase }: Replica): boolean => phase === 'running' && isListening
