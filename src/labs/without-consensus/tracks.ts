import type { Track } from '../../contract/track.ts'
import { localValue, type ShopWorld } from './model/world.ts'
import type { params } from './params.ts'

export const tracks: readonly Track<typeof params, ShopWorld>[] = [
  {
    kind: 'lanes',
    key: 'shopLanes',
    title: 'Shops, under both strategies at once',
    looks: {
      selling: { label: 'sell', fill: 'tint', tone: 'fine' },
      stopped: { label: 'sold out', fill: 'solid', tone: 'idle' },
      short: { label: 'a quota is empty', fill: 'solid', tone: 'caution' },
      overselling: { label: 'oversell', fill: 'solid', tone: 'failed' },
    },
    count: () => 2,
    name: (member) => (member === 0 ? 'merge' : 'quotas'),
    state(world, member, values) {
      if (values.shared !== 'tickets') return undefined
      const strategy = member === 0 ? 'merge' : 'rights'
      const canSell = (_: unknown, shop: number): boolean => localValue(world, strategy, shop, values) > 0
      if (world.accepted[strategy] < values.stock) return world.states.every(canSell) ? 'selling' : 'short'
      return world.states.some(canSell) ? 'overselling' : 'stopped'
    },
  },
]
