import type { Invariant } from '../../../../src/contract/lab.ts'
import type { params } from '../params.ts'
import type { BulkheadWorld } from './world.ts'

/** Conditions that must hold after every event. */
export const invariants: readonly Invariant<typeof params, BulkheadWorld>[] = [
  {
    key: 'conservation',
    label: 'Every request is accounted for',
    holds: (world) => world.requests === world.inFlight + world.succeeded + world.rejected,
  },
]
