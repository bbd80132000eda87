import { defineWithout } from '../../contract/without.ts'
import type { GatewayWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** The same requests through a gateway that only authenticates and balances them. */
export const without = defineWithout<typeof params, GatewayWorld>({
  name: 'breakers, retries and limits',
  set: { guard: 'none', tries: 1, addressRate: 0, userRate: 0, globalRate: 0 },
  hint: ({ backend3 }) => (backend3 === 'healthy' ? 'Break a backend.' : ''),
  gains: {
    succeeded: {
      label: 'Legitimate requests not served',
      text: '{n} legitimate {request|requests} succeeded',
      read: ({ counts }) => counts.legitimateArrivals - (counts.legitimate - counts.failed),
      isShortfall: true,
      margin: 4,
      isNoisy: true,
    },
  },
  prices: {
    limited: {
      label: 'Rate-limited requests',
      text: '{n} {request was|requests were} rate limited',
      read: ({ counts }) => counts.responses.limited,
    },
    retries: {
      label: 'Retries',
      text: 'the backends received {n} {retry|retries}',
      read: ({ counts }) => counts.attempts - counts.firstAttempts,
    },
  },
})
