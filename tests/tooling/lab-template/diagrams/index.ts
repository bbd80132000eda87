import { countGuard } from '../../../../src/contract/guard.ts'
import type { Diagram } from '../../../../src/contract/lab.ts'
import type { BulkheadWorld } from '../model/world.ts'
import type { params } from '../params.ts'

/** The diagram tabs, with their active states and how near each transition is. */
export const diagrams: readonly Diagram<typeof params, BulkheadWorld>[] = [
  {
    key: 'machine',
    tab: 'States',
    highlight: (world, { limit }) => ({
      current: [world.state],
      guards: { fills: countGuard(world.inFlight, limit) },
    }),
  },
]
