import { formatNumber } from '../../../base/units.ts'
import type { Diagram } from '../../../contract/lab.ts'
import type { LoopWorld } from '../model/index.ts'
import type { params } from '../params.ts'
import { observedInstances } from '../probes.ts'

export const diagrams: readonly Diagram<typeof params, LoopWorld>[] = [
  {
    key: 'loop',
    tab: 'Control loop',
    highlight: (world, values) => ({
      current: [],
      notes: {
        picture: formatNumber(Math.round(observedInstances(world, values))),
        instances: values.blind ? 'hidden' : formatNumber(Math.round(world.ready)),
      },
    }),
    omits: ({ cure }) => ['full', 'empty', ...(cure === 'waits' ? [] : ['waits'])],
  },
  {
    key: 'balance',
    tab: 'Capacity',
    highlight: ({ near, state }) => ({
      current: [state],
      notes: state !== 'enough' && near > 1 ? { [state]: 'settling' } : {},
    }),
    omits: () => ['exceeds'],
  },
]
