import type { Overdue } from '../../contract/overdue.ts'
import { asFailures, asLatency, overdueAge } from '../../kits/overdue.ts'
import type { LockWorld } from './model/world.ts'
import type { params } from './params/index.ts'
import { waitingStates } from './probes.ts'

/** Clients that wait for a lock under a long timeout. In a leader election, waiting as a standby is normal. */
export const overdue: Overdue<typeof params, LockWorld> = {
  count({ actors }, { clients, service, workTime }, now) {
    if (service === 'election') return 0
    const before = now - Math.max(overdueAge(workTime), 3 * clients * workTime)
    return actors.filter(({ lock, requestedAt }) => waitingStates.includes(lock.state) && requestedAt < before).length
  },
  worstCases: {
    gaveUp: asFailures,
    gaveUpShare: (value, { count, world }) => value + count / world.totals.started,
    p50: asLatency,
    p95: asLatency,
    runP95: asLatency,
  },
}
