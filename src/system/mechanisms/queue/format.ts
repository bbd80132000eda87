import { formatDuration } from '../../../base/units.ts'
import { duration, integer, oneOf, rate, type Section } from '../../format/field.ts'
import { GUESSED_HELP } from '../../format/import-fields.ts'
import { MAX_MESSAGES, UNLIMITED } from '../../format/limits.ts'
import { consumerKey, type Operation } from '../../format/operations.ts'
import type { QueueSpec, SystemSpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'

export const queueSection: Section = {
  label: 'Message queue',
  help: 'Stores messages until a worker of its consumer is free. A producer does not wait for the consumer.',
  otherKeys: {
    label: 'Text to display instead of the name.',
    guessed: GUESSED_HELP,
    consumer: 'The service whose workers take the messages.',
    operation: 'The consumer’s operation that processes a message. Defaults to the service’s own settings and `calls`.',
  },
  fields: {
    rate: rate(
      'External message rate',
      'Messages per second from producers outside the system, in addition to `publishes`.',
      {
        default: 0,
      },
    ),
    arrivals: oneOf(
      'Arrivals',
      'How the messages of `rate` are spread over time.',
      {
        poisson: ['Poisson', 'Messages arrive independently, at random times.'],
        constant: ['Constant', 'Messages arrive at equal intervals.'],
      },
      { advanced: true },
    ),
    visibilityTimeout: duration(
      'Visibility timeout',
      'A message returns to the queue this long after its delivery began, unless a worker has acknowledged it.',
      { default: 30_000, min: 1, usual: [5000, 43_200_000], realKey: 'VisibilityTimeout' },
    ),
    maxDeliveries: integer(
      'Maximum deliveries',
      'A message is dead-lettered after this many deliveries. Defaults to no limit.',
      {
        usual: [2, 100],
        realKey: 'maxReceiveCount',
      },
    ),
    capacity: integer(
      'Capacity',
      'Publishing fails while this many messages are waiting, as with `x-overflow: reject-publish`. Defaults to no limit.',
      {
        unit: 'messages',
        max: MAX_MESSAGES,
        capacity: ['limit', 'capacity'],
        realKey: 'x-max-length',
      },
    ),
    partitions: integer(
      'Partitions',
      'The most deliveries that run at once, however many workers are free. ' +
        'It also models a consumer’s concurrency limit for one queue. Defaults to no limit.',
      {
        max: 10_000,
        capacity: ['limit', 'partitions'],
        realKey: 'num.partitions',
      },
    ),
  },
}

/** Lists the settings of a queue that cannot have their intended effect. `operations` are the system's, by key. */
export function checkQueue(
  queue: QueueSpec,
  { faults }: SystemSpec,
  operations: ReadonlyMap<string, Operation>,
): readonly Finding[] {
  const consumer = operations.get(consumerKey(queue))!
  const { arrivals, partitions, rate, visibilityTimeout } = queue
  const { autoscaler, name, replicas, workers } = consumer.service
  const most = workers * Math.max(replicas, autoscaler?.max ?? 0)
  const isFed =
    rate > 0 ||
    faults.some(({ targets }) => targets.includes(queue.name)) ||
    [...operations.values()].some(({ publishes }) => publishes?.includes(queue.name))
  return [
    !isFed && ['rate', 'No message reaches the queue. Give it a “rate”, or list it in a service’s “publishes”.'],
    rate === 0 &&
      arrivals !== 'poisson' && ['arrivals', '“arrivals” has no effect: the queue has no “rate” of its own.'],
    partitions !== undefined &&
      workers < UNLIMITED &&
      partitions >= most && ['partitions', `“partitions” has no effect: ${name} never has more than ${most} workers.`],
    consumer.serviceTime >= visibilityTimeout && [
      'visibilityTimeout',
      `“visibilityTimeout” does not cover the service time of ${name} (${formatDuration(consumer.serviceTime)}), ` +
        'so messages return to the queue while they are being processed.',
    ],
  ]
}
