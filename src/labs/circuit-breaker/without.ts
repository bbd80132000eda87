import { defineWithout } from '../../contract/without.ts'
import type { BreakerWorld } from './model/world.ts'
import { overdue } from './overdue.ts'
import type { params } from './params/index.ts'

/** The same calls with the breaker disabled. */
export const without = defineWithout<typeof params, BreakerWorld>({
  name: 'the breaker',
  set: {},
  act: 'disable',
  omittedActs: ['reset', 'force', 'disable'],
  isOff: (_, { audit }) => audit.state === 'disabled',
  hint: ({ backend }) => (backend === 'up' ? 'Take the backend down.' : ''),
  gains: {
    timedOut: {
      text: '{n} {caller|callers} waited for a timeout',
      read: (world, values, now) => world.totals.timedOut + overdue.count(world, values, now),
    },
    failed: { text: '{n} {call|calls} failed at the backend', read: ({ totals }) => totals.failed },
  },
  prices: {
    succeeded: {
      text: '{n} {call|calls} succeeded',
      read: ({ requests }) => requests.served.succeeded,
      isBenefit: true,
      outweighs: 'failed',
    },
    rejected: { text: '{n} {call was|calls were} rejected', read: ({ totals }) => totals.rejected + totals.fallback },
  },
})
