import { formatDuration, type Millis } from '../../../base/units.ts'
import { operationLatency } from '../../model/expected.ts'
import { plainTitle } from '../../model/titles.ts'
import { occasionalErrors, overload, trafficSurge } from '../opposite-faults.ts'
import { adjustable, duration, type Remedies, tidy } from '../remedy.ts'

/** A visibility timeout is this multiple of the mean processing time, so that it seldom expires during a delivery. */
const VISIBILITY_FACTOR = 4
const MIN_VISIBILITY: Millis = 10_000

export const queueRemedies: Remedies = {
  tradeOffs: [
    {
      name: 'redelivery',
      settings: ['visibilityTimeout', 'maxDeliveries'],
      text: 'Early and repeated redelivery rescues failed messages, but repeats the work of a consumer that is only slow.',
      faults: [overload, occasionalErrors],
    },
    {
      name: 'backlog',
      settings: ['capacity', 'partitions'],
      text: 'A queue that admits more messages rejects fewer, but delays them or passes more load on.',
      faults: [trafficSurge],
    },
  ],
  service: ({ plan }, { consumes }) =>
    consumes.map((index) => {
      const queue = plan.queues[index]!
      const { usual } = operationLatency(plan, queue.operation)
      return adjustable(
        tidy(Math.max(MIN_VISIBILITY, VISIBILITY_FACTOR * usual)),
        tidy,
        (timeout) =>
          timeout < queue.spec.visibilityTimeout && {
            label: `Shorten the visibility timeout of ${plainTitle(queue)} to ${formatDuration(timeout)}`,
            reason:
              `A message usually takes ${formatDuration(tidy(usual))}. ` +
              'After a failed delivery, it stays hidden until the timeout expires.',
            set: { [`${queue.name}.visibilityTimeout`]: duration(timeout) },
          },
      )
    }),
}
