import { defineWithout } from '../../contract/without.ts'
import type { HealthWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** The same pods when nothing takes one out of rotation or restarts one that is running. */
export const without = defineWithout<typeof params, HealthWorld>({
  name: 'health checks',
  set: { readyReads: 'none', liveReads: 'none', startupProbe: false, rotationBy: 'readiness', outliers: false },
  hint: ({ hungShare }) => (hungShare === 0 ? 'Hang a process.' : ''),
  gains: {
    succeeded: {
      label: 'Requests not served',
      text: '{n} {request was|requests were} served',
      read: ({ totals }) => totals.requests - totals.served,
      isShortfall: true,
      margin: 4,
      isNoisy: true,
    },
  },
  prices: {
    falseRestarts: {
      label: 'Needless restarts',
      text: '{n} healthy {process was|processes were} restarted',
      read: ({ totals }) => totals.falseRestarts,
    },
    falseRemovals: {
      label: 'Needless removals',
      text: 'a healthy pod left the rotation {n} {time|times}',
      read: ({ totals }) => totals.falseRemovals,
    },
  },
})
