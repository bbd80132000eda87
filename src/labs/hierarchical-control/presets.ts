import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { params } from './params.ts'

/** Moves the hotspot at 4 s. It then continues to move on its timer. */
export const initialHotspotMove: PlannedAct = { at: 4000, do: 'move' }

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'crowd',
    title: 'Moving hotspot',
    watch: 'Watch the quota follow the hotspot.',
    description:
      'Four cells share 400 requests per second. The hotspot moves from cell 1 to cell 2 at 4 s, and again every 10 s.',
    acts: [initialHotspotMove],
    fault: ['move'],
    pauseAt: { part: 'budget.follows', times: 1 },
    summary: [
      'Quota moved to the busiest cell.',
      'The parent moved spare quota to cell 2 in **{followed}**. The cells served {served} of the achievable ' +
        'throughput; static quotas would have served {against.served}.',
    ],
    baseline: { title: 'with static quotas', set: { way: 'own' } },
    shows: { by: 30_000, parts: { 'budget.follows': 3, 'lease.waits': 2, 'lease.grows': 2 } },
  },
  {
    key: 'slow-parent',
    title: 'Slow rebalancing',
    watch: 'Watch the quota lag behind the hotspot.',
    description:
      'Cells report every 8 s and the hotspot moves every 10 s. ' +
      'Quota arrives so late that static quotas perform better.',
    params: { reportEvery: 8000 },
    acts: [initialHotspotMove],
    speed: 5,
    shows: { by: 60_000, parts: { 'budget.again': 2, 'lease.waits': 2 } },
  },
  {
    key: 'hidden-want',
    title: 'Hidden demand',
    watch: 'Watch throttling hide the real demand.',
    description:
      'Cells report usage, so a cell limited to 100/s appears to need only 100/s. From 60 s, each cell ' +
      'requests 10% headroom.',
    params: { hears: 'used' },
    acts: [initialHotspotMove, { at: 60_000, set: { extra: 0.1 } }],
    speed: 5,
    shows: { by: 120_000, parts: { 'budget.again': 3, 'call.limitNo': 5000 } },
  },
  {
    key: 'cut-off',
    title: 'Partitioned cell',
    watch: 'Watch cell 1 keep using an expired lease.',
    description:
      'Cell 1 cannot reach the parent from 15 s to 55 s. It keeps its last limit while the parent reassigns ' +
      'that quota to other cells.',
    acts: [initialHotspotMove, { at: 15_000, do: 'cut' }, { at: 55_000, do: 'heal' }],
    speed: 5,
    shows: { by: 70_000, parts: { 'lease.expires': 1, 'lease.returns': 1, 'call.exceeds': 500 } },
  },
  {
    key: 'parent-away',
    title: 'Parent outage',
    watch: 'Watch which strategies survive the outage.',
    description:
      'The parent is unreachable from 22 s to 52 s. Centralized limiting rejects everything, while cells with ' +
      'leases fall back to their safe capacity.',
    params: { alone: 'safe' },
    acts: [initialHotspotMove, { at: 22_000, do: 'cutAll' }, { at: 52_000, do: 'heal' }],
    speed: 5,
    shows: { by: 70_000, parts: { 'lease.expires': 4, 'lease.returns': 4, 'call.parentNo': 15_000 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'Four lightly loaded cells each ask for twice their demand, which absorbs a small moving hotspot. A cell ' +
      'without a lease rejects its requests.',
    params: { rate: 30, crowd: 1.5, extra: 1, alone: 'stop' },
    from: 2000,
    fault: ['cutAll', 'heal'],
    shows: { by: 30_000, parts: { 'report.yes': 100, 'budget.follows': 2 } },
  },
])
