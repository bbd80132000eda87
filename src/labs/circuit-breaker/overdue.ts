import type { Overdue } from '../../contract/overdue.ts'
import { asFailures, asLatency, countSentBefore, overdueAge } from '../../kits/overdue.ts'
import type { BreakerWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** Calls that hang under a long timeout. */
export const overdue: Overdue<typeof params, BreakerWorld> = {
  count: ({ requests }, { serviceTime }, now) => countSentBefore(requests, now - overdueAge(serviceTime)),
  worstCases: {
    failed: asFailures,
    wasted: asFailures,
    wastedShare: (value, { count, world }) => value + count / world.requests.served.offered,
    p50: asLatency,
    p95: asLatency,
    p99: asLatency,
    unserved: asFailures,
    runP99: asLatency,
  },
}
