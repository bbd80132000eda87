import { defineWithout } from '../../contract/without.ts'
import { hasTokens } from './model/config.ts'
import type { LockWorld } from './model/world.ts'
import type { LockParams, params } from './params/index.ts'

function hint({ guard, pauseRate, service }: LockParams): string {
  if (service !== 'election' && guard !== 'none')
    return 'The pre-write check stops a stale write, unless the client pauses just after it.'
  if (pauseRate > 0) return ''
  return service === 'election'
    ? 'Pause the leader for longer than its lease.'
    : 'Pause the holder for longer than its TTL.'
}

/** The same clients with a storage that accepts every write. */
export const without = defineWithout<typeof params, LockWorld>({
  name: 'fencing',
  set: { fencing: 'none' },
  keepsDesign: true,
  isOff: (values) => values.fencing === 'none' || !hasTokens(values),
  offReason: (values) => (hasTokens(values) ? '' : 'Redlock issues no fencing tokens.'),
  hint,
  gains: {
    stale: {
      label: 'Stale writes accepted',
      text: 'the storage accepted {n} stale {write|writes}',
      read: ({ totals }) => totals.conflicts,
    },
  },
  prices: {
    rejected: {
      label: 'Harmless writes rejected',
      text: '{n} harmless {write was|writes were} rejected',
      read: ({ totals }) => totals.harmlessRejections,
    },
  },
})
