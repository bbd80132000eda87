import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm({ other, own, params }) {
    if (own['cutOff']! - other['cutOff']! < (own['missed']! - other['missed']!) / 2) return false
    return params.way === 'handed'
      ? 'Leased quotas follow demand, but expire when cells cannot reach the parent. Static quotas never expire.'
      : 'Centralized limiting asks the parent about every request, so cut-off cells rejected theirs.'
  },
  explainNoGain: ({ other, params }) =>
    params.way === 'handed' &&
    other['missed']! < 1 &&
    'Equal static quotas rejected nothing needlessly, so leasing had nothing to improve. ' +
      'Leased quotas help when one cell needs more than its share.',
}
