import type { Overdue } from '../../contract/overdue.ts'
import { asFailureRate, asFailures, asLatency, asSuccessRate, overdueAge } from '../../kits/overdue.ts'
import type { ScalingWorld } from './model/world.ts'
import type { params } from './params/index.ts'

const ended = ({ traffic }: ScalingWorld): number => traffic.served + traffic.refused + traffic.gaveUp

/** Requests that stay queued under a long timeout. Ages are measured at the last tick. */
export const overdue: Overdue<typeof params, ScalingWorld> = {
  count({ traffic: { queue, until } }, { serviceTime }) {
    let count = 0
    for (let batch = 0; batch < queue.batches; batch += 1) {
      const at = (queue.head + batch) % queue.from.length
      if (queue.from[at]! + queue.span[at]! >= until - overdueAge(serviceTime)) break
      count += queue.left[at]!
    }
    return Math.round(count)
  },
  worstCases: {
    gaveUp: asFailures,
    servedShare: asSuccessRate(ended),
    fastShare: asSuccessRate(ended),
    slowShare: asFailureRate(ended),
    p50: asLatency,
    p95: asLatency,
    p99: asLatency,
  },
}
