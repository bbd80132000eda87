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
  hint({ changes, lifetime, loss, way }) {
    if (loss === 0 && way === 'ack') return 'Raise the message loss.'
    if (loss === 0 && lifetime === 0) return 'Kill workers.'
    return changes > 0 ? 'Lower the change rate, because each push also repairs the last.' : ''
  },
  gains: {
    outOfSync: {
      label: 'Time out of sync',
      text: 'the average agent was out of sync for {n}',
      read: ({ fleets, unacked }, values, now) =>
        totalOutOfSyncTime(fleets[selectedStrategy(values)]!, now) / unacked.length,
      unit: 'ms',
      margin: 200,
      isNoisy: true,
    },
  },
  prices: {
    messages: {
      label: 'Messages sent',
      text: '{n} {message was|messages were} sent',
      read: probes.sent.read,
      margin: 4,
      isNoisy: true,
    },
  },
})
