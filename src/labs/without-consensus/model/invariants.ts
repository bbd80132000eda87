import { sum } from '../../../base/math.ts'
import type { Invariant } from '../../../contract/lab.ts'
import { remainingQuota } from '../../../engines/crdt/bounded-counter.ts'
import { replicaInvariants } from '../../../kits/replicas/observability.ts'
import type { params } from '../params.ts'
import type { ShopWorld } from './world.ts'

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, ShopWorld>[] = [
  {
    key: 'merge',
    label: 'Merging is commutative and idempotent',
    holds: ({ mergeViolations }) => mergeViolations === 0,
  },
  {
    key: 'bounded',
    label: 'Quotas and majority approval never oversell',
    holds: ({ accepted }, { shared, stock }) =>
      shared === 'tickets' ? accepted.rights <= stock && accepted.majority <= stock : undefined,
    unchecked: 'There are no tickets in this run.',
  },
  {
    key: 'rights',
    label: 'Remaining quotas never exceed the unsold stock',
    holds({ states, accepted }, { shared, stock }) {
      if (shared !== 'tickets') return undefined
      const held = states.map(({ rights }, shop) => remainingQuota(rights, shop))
      return held.every((own) => own >= 0) && sum(held) <= stock - accepted.rights
    },
    unchecked: 'There are no tickets in this run.',
  },
  ...replicaInvariants,
]
