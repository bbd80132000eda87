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
      change: { label: 'new desired state', shape: 'diamond', tone: 'plain' },
      death: { label: 'agent loses a worker', shape: 'cross', tone: 'failed' },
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
      behind: { label: 'over 20% out of sync', fill: 'tint', tone: 'caution' },
    },
    markLooks: { repair: { label: 'worker replaced', shape: 'dot', tone: 'fine' } },
    count: () => strategies.length,
    name: (member) => (strategies[member] === 'ack' ? 'push+ack' : strategies[member]!),
    state: ({ fleets }, member, { agents }) => (fleets[member]!.outOfSync > agents / 5 ? 'behind' : 'synced'),
    countMarks: ({ fleets }, member) => fleets[member]!.repaired,
  },
]
