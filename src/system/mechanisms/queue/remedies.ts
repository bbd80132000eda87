import { formatDuration, type Millis } from '../../../base/units.ts'
import type { OppositeFault } from '../../../contract/system/remedies.ts'
import { operationLatency } from '../../model/expected.ts'
import { plainTitle } from '../../model/titles.ts'
import { CYCLES } from '../curves.ts'
import { occasionalErrors, slowdown, trafficSurge } from '../opposite-faults.ts'
import { adjustable, duration, type Remedies, type Site, tidy } from '../remedy.ts'
import { overdueAge } from './health.ts'

/** A visibility timeout is this multiple of the mean processing time, so that it seldom expires during a delivery. */
const VISIBILITY_FACTOR = 4
const MIN_VISIBILITY: Millis = 10_000

/** The run leaves time for the failed messages to return. */
const failedDeliveries = (site: Site): OppositeFault => ({
  ...occasionalErrors(site),
  lasts:
    CYCLES * Math.max(...site.service.consumes.map((queue) => overdueAge(site.plan, site.plan.queues[queue]!, false))),
})

export const queueRemedies: Remedies = {
  tradeOffs: [
    {
      name: 'redelivery',
      settings: ['visibilityTimeout', 'maxDeliveries'],
      text: 'Early and repeated redelivery rescues failed messages, but repeats the work of a consumer that is only slow.',
      faults: [slowdown, failedDeliveries],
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
