import type { Track } from '../../contract/track.ts'
import { type FleetWorld, strategies } from './model/world.ts'
import type { params } from './params.ts'

const eventKinds = ['change', 'death'] as const

export const tracks: readonly Track<typeof params, FleetWorld>[] = [
  {
    kind: 'lanes',
    key: 'eventLanes',
    title: 'Events',
    looks: {},
    markLooks: {
      change: { label: 'desired state changes', shape: 'diamond', tone: 'plain' },
      death: { label: 'worker dies', shape: 'cross', tone: 'failed' },
    },
    count: () => eventKinds.length,
    name: (member) => `${eventKinds[member]}s`,
    state: () => undefined,
    countMarks({ desired, workerFailures }, member, kind) {
      if (kind !== eventKinds[member]) return 0
      return kind === 'change' ? desired.revision : workerFailures
    },
  },
  {
    kind: 'lanes',
    key: 'repairLanes',
    title: 'Repairs',
    looks: {
      synced: { fill: 'line', tone: 'idle' },
      behind: { label: 'out of sync', fill: 'tint', tone: 'caution' },
    },
    markLooks: { repair: { label: 'dead worker replaced', shape: 'dot', tone: 'fine' } },
    count: () => strategies.length,
    name: (member) => (strategies[member] === 'ack' ? 'push+ack' : strategies[member]!),
    state: ({ fleets }, member) => (fleets[member]!.outOfSync > 0 ? 'behind' : 'synced'),
    countMarks: ({ fleets }, member) => fleets[member]!.repaired,
  },
]
