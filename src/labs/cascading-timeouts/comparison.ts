import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Deadlines stop work on requests whose users have given up.',
  explainNoGain({ other, params }) {
    if (other['wasted']! > 0) return false
    return params.service === 'stopped'
      ? 'C is stopped, so it wastes no work in either run.'
      : 'C did no work on abandoned calls, even without deadlines.'
  },
}
