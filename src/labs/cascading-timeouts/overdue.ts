import type { Overdue } from '../../contract/overdue.ts'
import { asFailureRate, asFailures, asLatency, countSentBefore, overdueAge } from '../../kits/overdue.ts'
import type { ChainWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** User requests that hang under long timeouts. While C is stopped, its service time does not explain a wait. */
export const overdue: Overdue<typeof params, ChainWorld> = {
  count({ requests }, { depth, hopTime, ownWork, service, serviceTime }, now) {
    const normal = depth * (2 * hopTime + ownWork) + (service === 'running' ? serviceTime : 0)
    return countSentBefore(requests, now - overdueAge(normal))
  },
  worstCases: {
    failed: asFailures,
    slowUsers: asFailureRate(({ requests: { served } }) => served.offered - served.waiting),
    slowOrFailed: asFailureRate(({ requests: { served } }) => served.offered - served.waiting),
    p50: asLatency,
    p95: asLatency,
    p99: asLatency,
  },
}
