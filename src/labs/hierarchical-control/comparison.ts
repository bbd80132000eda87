import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: ({ way }) =>
    way === 'central'
      ? 'Centralized limiting lets a busy cell use the others’ spare budget.'
      : 'Leased quotas help when one cell needs more than its share.',
  explainHarm({ had, other, own, params }) {
    if (params.way === 'handed' && own['cutOff'] === 0 && other['missed'] === 0)
      return 'Leases follow reported demand, which left cells short where equal static quotas sufficed.'
    if (own['cutOff']! - other['cutOff']! < Math.max(1, own['missed']! - other['missed']!) / 2)
      return (
        params.way === 'handed' &&
        own['cutOff']! > 0 &&
        had(({ loss }) => loss > 0) &&
        'Leased quotas follow demand, but messages were lost, and some leases expired.'
      )
    return params.way === 'handed'
      ? 'Leased quotas follow demand, but expire when cells cannot reach the parent. Static quotas never expire.'
      : 'Centralized limiting shares the whole budget, but cells that cannot reach the parent reject their requests.'
  },
  explainNoGain({ had, other, own, params }) {
    if (params.way !== 'handed') return false
    if (other['missed']! >= 1)
      return (
        own['missed'] === other['missed'] && 'No lease has relieved the busy cell yet, so both runs rejected equally.'
      )
    return had(({ loss }) => loss > 0) && own['cutOff'] === 0
      ? 'No request met an expired lease despite the losses, and static quotas sufficed too.'
      : 'Equal static quotas rejected nothing needlessly, so leasing had nothing to improve.'
  },
}
