import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: ({ way }) =>
    way === 'central'
      ? 'Centralized limiting lets a busy cell use the others’ spare budget.'
      : 'Leased quotas help when one cell needs more than its share.',
  explainHarm({ other, own, params }) {
    if (own['cutOff']! - other['cutOff']! < Math.max(1, own['missed']! - other['missed']!) / 2) return false
    return params.way === 'handed'
      ? 'Leased quotas follow demand, but expire when cells cannot reach the parent. Static quotas never expire.'
      : 'Centralized limiting shares the whole budget, but cells that cannot reach the parent reject their requests.'
  },
  explainNoGain({ had, other, own, params }) {
    if (params.way !== 'handed' || other['missed']! >= 1) return false
    return had(({ loss }) => loss > 0) && own['cutOff'] === 0
      ? 'No request met an expired lease despite the losses, and static quotas sufficed too.'
      : 'Equal static quotas rejected nothing needlessly, so leasing had nothing to improve.'
  },
}
