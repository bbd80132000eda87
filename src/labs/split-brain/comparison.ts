import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ did, other }) {
    if (other['lost']! > 0 || other['conflicts']! > 0) return false
    return did('crash') && !did('part')
      ? 'A crashed node commits nothing, so no writes conflicted in either run. ' +
          'Majority quorums prevent lost writes when a partition leaves two leaders running.'
      : 'Even without majority quorums, no two leaders committed conflicting writes. ' +
          'Quorums prevent lost writes when a partition leaves two leaders running.'
  },
}
