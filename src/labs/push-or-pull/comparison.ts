import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ did, had, params }) {
    if (params.way !== 'watch' && params.way !== 'pull') return false
    if (params.changes === 0 || had(({ lifetime }) => lifetime > 0)) return false
    if (did('away', 'cut'))
      return (
        'No method delivers changes while the controller is unreachable. ' +
        'Reconciliation repairs agents afterwards, but with frequent changes, the next push does that too.'
      )
    return had(({ loss }) => loss > 0)
      ? 'Each later push also repairs a lost one, so reconciliation gained little. ' +
          'It helps when an agent would otherwise stay out of sync.'
      : 'Every push arrived and no worker died, so reconciliation had nothing to repair. ' +
          'It corrects agents that missed a change or drifted.'
  },
}
