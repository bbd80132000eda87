import { defineWithout } from '../../contract/without.ts'
import type { PressureWorld } from './model/world.ts'
import { overdue } from './overdue.ts'
import type { params } from './params/index.ts'
import { probes } from './probes.ts'

/** The same producers when nothing slows them down, and a full queue rejects their items. */
export const without = defineWithout<typeof params, PressureWorld>({
  name: ({ limiter }) => (limiter === 'none' ? 'backpressure' : 'backpressure and the limit'),
  set: ({ overflow }) => ({
    reaction: 'ignore',
    overflow: overflow === 'dropOldest' ? overflow : 'reject',
    limiter: 'none',
    obeys: false,
  }),
  isOff: ({ limiter, obeys, overflow, reaction, system }) =>
    system === 'queue'
      ? reaction === 'ignore' && overflow !== 'block' && overflow !== 'codel' && limiter === 'none'
      : !obeys,
  hint: ({ consumerState }) => (consumerState === 'up' ? 'Stop the consumers.' : ''),
  gains: {
    lost: {
      label: 'Lost or overdue items',
      text: '{n} {item was|items were} lost or overdue',
      read: (world, values, now) => probes.lost.read(world, values, now) + overdue.count(world, values, now),
      isNoisy: true,
    },
  },
  prices: {
    sent: {
      label: 'Items sent',
      text: 'the producers sent {n} {item|items}',
      read: probes.sent.read,
      isBenefit: true,
      margin: 20,
    },
    // CoDel drops items to keep this low, so its losses alone would be half of the comparison.
    latency: {
      label: 'p99 latency',
      text: 'the p99 latency is {n}',
      read: probes.p99.read,
      unit: 'ms',
      margin: 1000,
      isNoisy: true,
    },
  },
})
