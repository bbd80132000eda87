import type { Track } from '../../contract/track.ts'
import type { BudgetWorld } from './model/index.ts'
import type { params } from './params.ts'

export const tracks: readonly Track<typeof params, BudgetWorld>[] = [
  {
    kind: 'lanes',
    key: 'hotspotLane',
    title: 'Hotspot: which of the four cells is busiest',
    looks: { hot: { fill: 'tint', tone: 'caution' } },
    count: () => 1,
    name: () => 'cell',
    state: (_world, _member, { crowd }) => (crowd > 1 ? 'hot' : undefined),
    tag: ({ hotspotCell }) => hotspotCell + 1,
  },
]
