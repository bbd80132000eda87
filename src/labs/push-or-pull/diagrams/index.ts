import { sum } from '../../../base/math.ts'
import { formatCount, formatDuration, formatNumber } from '../../../base/units.ts'
import { countByState } from '../../../contract/declare.ts'
import type { Diagram, Highlight } from '../../../contract/lab.ts'
import { ACK, type FleetWorld, PUSH } from '../model/world.ts'
import type { FleetParams, params } from '../params.ts'

const POLL_EDGES = ['polled', 'pollLost', 'pollSame', 'pollDiffers']
const WATCH_EDGES = ['heard', 'passed', 'same', 'differs']

const states = ['listing', 'watching', 'disconnected']
const statesOf = ({ stream }: FleetWorld) => Array.from(stream, (state) => states[state]!)

/** Counts the agents at each outcome of a push strategy. */
function pushOutcomes({ desired, fleets, unacked }: FleetWorld, strategy: typeof PUSH | typeof ACK): Highlight {
  const { drifted, outOfSync, workers } = fleets[strategy]!
  return {
    current: [],
    notes: {
      send: `desired: ${formatCount(desired.workers, 'workers')}`,
      apply: `${formatNumber(workers.length - outOfSync)} in sync`,
      drift: formatCount(sum(drifted), 'agents'),
      ...(strategy === PUSH
        ? { stale: formatCount(outOfSync - sum(drifted), 'agents') }
        : { pending: formatCount(unacked.filter(Boolean).length, 'agents') }),
    },
  }
}

const unusedPushEdges = ({ lifetime }: FleetParams): readonly string[] => (lifetime === 0 ? ['workerDies'] : [])

export const diagrams: readonly Diagram<typeof params, FleetWorld>[] = [
  { key: 'push', tab: 'Push', highlight: (world) => pushOutcomes(world, PUSH), omits: unusedPushEdges },
  { key: 'ack', tab: 'Push + ack', highlight: (world) => pushOutcomes(world, ACK), omits: unusedPushEdges },
  {
    key: 'reconcile',
    tab: 'Reconcile',
    highlight: (_, { pullEvery, resyncEvery }) => ({
      current: [],
      notes: {
        event: 'on each change',
        poll: `every ${formatDuration(pullEvery)}`,
        timer: resyncEvery > 0 ? `every ${formatDuration(resyncEvery)}` : 'off',
      },
    }),
    unselected: ({ way }) => (way === 'watch' ? POLL_EDGES : WATCH_EDGES),
    reserves: [...POLL_EDGES, ...WATCH_EDGES],
  },
  { key: 'watch', tab: 'Watch', highlight: (world) => countByState(states, statesOf(world)) },
  { key: 'messages', tab: 'Messages', highlight: () => ({ current: [] }) },
  {
    key: 'controller',
    tab: 'Controller',
    highlight: ({ controllerDown }) => ({ current: [controllerDown ? 'away' : 'there'] }),
  },
]
