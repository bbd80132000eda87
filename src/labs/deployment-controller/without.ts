import { defineWithout } from '../../contract/without.ts'
import type { ReleaseWorld } from './model/world.ts'
import type { params } from './params/index.ts'
import { hasCanaryAnalysis } from './params/index.ts'

/** The same releases when only readiness is checked. Flagger cannot run without analysis, so a plain canary replaces it. */
export const without = defineWithout<typeof params, ReleaseWorld>({
  name: 'canary analysis',
  set: ({ strategy }) => ({ strategy: strategy === 'flagger' ? 'canary' : strategy, analysis: false, pipeline: false }),
  isOff: (values) => !hasCanaryAnalysis(values),
  hint: ({ newErrors }) => (newErrors === 0 ? 'Break version 2.' : ''),
  gains: {
    hurt: {
      label: 'Affected users',
      text: '{n} {user was|users were} affected',
      read: ({ calls }) => calls.hurt,
      margin: 8,
      isNoisy: true,
    },
  },
  prices: {
    rolledBack: {
      label: 'Needless rollbacks',
      text: '{n} healthy {release was|releases were} rolled back',
      read: ({ totals }) => totals.needlessRollbacks,
    },
  },
})
