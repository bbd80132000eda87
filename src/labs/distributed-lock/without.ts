import { defineWithout } from '../../contract/without.ts'
import { hasTokens } from './model/config.ts'
import type { LockWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** The same clients with a storage that accepts every write. */
export const without = defineWithout<typeof params, LockWorld>({
  name: 'fencing',
  set: { fencing: 'none' },
  keepsDesign: true,
  isOff: (values) => values.fencing === 'none' || !hasTokens(values),
  hint: 'Pause the holder for longer than its TTL.',
  gains: {
    stale: { text: 'the storage accepted {n} stale {write|writes}', read: ({ totals }) => totals.conflicts },
  },
  prices: {
    rejected: {
      text: '{n} harmless {write was|writes were} rejected',
      read: ({ totals }) => totals.harmlessRejections,
    },
  },
})
