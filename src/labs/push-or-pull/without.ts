import { defineWithout } from '../../contract/without.ts'
import { totalOutOfSyncTime } from '../../engines/reconciliation/fleet.ts'
import type { FleetWorld } from './model/world.ts'
import type { params } from './params.ts'
import { probes, selectedStrategy } from './probes.ts'

/** The same changes when the controller pushes each one once. */
export const without = defineWithout<typeof params, FleetWorld>({
  name: ({ way }) =>
    ({ push: 'reconciliation', ack: 'acknowledgements', pull: 'polling', watch: 'watch and resync' })[way],
  set: { way: 'push' },
  hint({ lifetime, loss, way }) {
    if (way === 'ack') return loss === 0 ? 'Raise the message loss.' : ''
    return lifetime === 0 ? 'Kill workers.' : ''
  },
  noGainReason({ changes, lifetime, loss, way }) {
    if (way === 'ack' && loss === 0) return lifetime > 0 ? 'Acknowledgements repair only lost messages.' : ''
    return changes > 0 && loss + lifetime > 0 ? 'Lower the change rate, because each push also repairs the last.' : ''
  },
  gains: {
    outOfSync: {
      label: 'Time out of sync',
      text: 'the average agent was out of sync for {n}',
      briefText: 'the average agent lagged for {n}',
      read: ({ fleets, unacked }, values, now) =>
        totalOutOfSyncTime(fleets[selectedStrategy(values)]!, now) / unacked.length,
      unit: 'ms',
      margin: 200,
      isNoisy: true,
    },
  },
  downsides: {
    delay: {
      label: 'Median delay of the latest change',
      text: 'a change took {n} to reach half of the agents',
      briefText: 'a change took {n}',
      read(world, values, now) {
        const delay = probes.reachedHalf.read(world, values, now)
        // A delay below the network latency is no real delivery. The agents already had this value, because they had
        // missed the previous change, which this one reverts.
        return Math.round(delay) < values.latency ? NaN : delay
      },
      unit: 'ms',
      margin: 200,
      isOfLatest: true,
    },
    messages: {
      label: 'Messages sent',
      text: '{n} {message was|messages were} sent',
      read: probes.sent.read,
      isInternal: true,
      margin: 4,
      isNoisy: true,
    },
  },
  effects: {
    peak: {
      label: 'Peak requests per second',
      text: 'the controller received at most {n} {request|requests} in a second',
      read: probes.peak.read,
      margin: 3,
      isPeak: true,
      isInternal: true,
    },
    resyncs: {
      label: 'Resyncs',
      text: 'the agents ran {n} {resync|resyncs}',
      read: ({ resyncs }, { way }) => (way === 'watch' ? resyncs : NaN),
      margin: 4,
      isNoisy: true,
      isInternal: true,
    },
  },
})
