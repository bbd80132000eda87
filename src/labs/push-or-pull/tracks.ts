import type { Track } from '../../contract/track.ts'
import { type FleetWorld, strategies } from './model/world.ts'
import type { FleetParams, params } from './params.ts'

const eventKinds = ['change', 'death'] as const

/** The repairs of push and of the strategy that the picture draws beside it. */
function createRepairLanes(key: string, other: FleetParams['way']): Track<typeof params, FleetWorld> {
  const ways = ['push', other] as const
  const fleetOf = ({ fleets }: FleetWorld, member: number) => fleets[strategies.indexOf(ways[member] ?? other)]!
  return {
    kind: 'lanes',
    key,
    title: 'Repairs',
    looks: {
      synced: { fill: 'line', tone: 'idle' },
      behind: { label: 'over 20% out of sync', fill: 'tint', tone: 'caution' },
    },
    markLooks: { repair: { label: 'worker replaced', shape: 'dot', tone: 'fine' } },
    count: () => ways.length,
    name: (member) => (ways[member] === 'ack' ? 'push+ack' : (ways[member] ?? other)),
    state: (world, member, { agents }) => (fleetOf(world, member).outOfSync > agents / 5 ? 'behind' : 'synced'),
    countMarks: (world, member) => fleetOf(world, member).repaired,
  }
}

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
  createRepairLanes('repairLanes', 'pull'),
  createRepairLanes('ackRepairLanes', 'ack'),
  createRepairLanes('watchRepairLanes', 'watch'),
]
