import type { Invariant } from '../../../contract/lab.ts'
import type { params } from '../params/index.ts'
import type { HealthWorld } from './world.ts'

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, HealthWorld>[] = [
  {
    key: 'truthTable',
    label: 'Every health response matches the aggregation rules',
    holds: ({ audit }) => audit.wrongResponses === 0,
  },
  {
    key: 'slot',
    label: 'Each check has at most one run in flight, and no run outlives its timeout',
    holds: ({ audit }) => audit.maxRunsInFlight <= 1 && audit.overdue === 0,
  },
  {
    key: 'liveness',
    label: 'Liveness depends on the process alone',
    holds: ({ audit, rules }, { liveReads }) =>
      liveReads === 'own' && rules.endpoints.live === 'own' ? audit.livenessViolations === 0 : undefined,
    unchecked: 'The liveness probe is off or is configured to check dependencies.',
  },
  {
    key: 'rotation',
    label: 'Pods out of rotation receive no traffic, except in panic mode',
    holds: ({ audit }) => audit.misrouted === 0,
  },
  {
    key: 'requests',
    label: 'Every request ends exactly once',
    holds: ({ audit, totals: { dependency, refused, replica, requests, served } }) =>
      requests === served + dependency + replica + refused + audit.requestsInFlight,
  },
]
