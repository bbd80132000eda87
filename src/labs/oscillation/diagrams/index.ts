import { formatNumber } from '../../../base/units.ts'
import type { Diagram } from '../../../contract/lab.ts'
import { type LoopWorld, SETTLING_TOLERANCE } from '../model/index.ts'
import { type params, requiredInstances } from '../params.ts'
import { observedInstances } from '../probes.ts'
import { isSwinging } from '../view/swings.ts'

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
    highlight: (world, values, now) => {
      const { ready, state } = world
      const isOnTarget = Math.abs(requiredInstances(values, now) - ready) <= SETTLING_TOLERANCE
      const isSettling = state !== 'enough' && isOnTarget && !isSwinging(world)
      return { current: [state], notes: isSettling ? { [state]: 'settling' } : {} }
    },
    omits: () => ['exceeds'],
  },
]
