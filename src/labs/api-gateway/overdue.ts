import type { Overdue } from '../../contract/overdue.ts'
import { asFailureRate, asFailures, asLatency, countSentBefore, overdueAge } from '../../kits/overdue.ts'
import { countInLastSecond, type GatewayWorld } from './model/world.ts'
import type { params } from './params/index.ts'

const ofLegitimate = asFailureRate(({ counts }: GatewayWorld) => counts.legitimate)

/** Requests that hang under long timeouts. */
export const overdue: Overdue<typeof params, GatewayWorld> = {
  count: ({ requests }, { serviceTime }, now) => countSentBefore(requests, now - overdueAge(serviceTime)),
  worstCases: {
    failed: asFailures,
    hurt: asFailures,
    hurtShare: ofLegitimate,
    slowShare: ofLegitimate,
    hurtNow: asFailureRate((world) => countInLastSecond(world, ({ legitimate }) => legitimate)),
    p50: asLatency,
    p95: asLatency,
    p99: asLatency,
  },
}
