import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm({ did, other, own, params }) {
    if (own['noPod']! <= other['noPod']!) return false
    if (did('dbDown', 'slowDb') && params.readyReads === 'critical' && params.dbCritical)
      return 'Every pod’s health check tests the same database, so all pods left the rotation at once.'
    return own['falseRemovals']! > 0 && 'Healthy pods failed their health checks, until no pod was left in rotation.'
  },
  explainNoGain: ({ did, other, own }) =>
    other['hung'] === 0 &&
    own['hung'] === 0 &&
    !did('kill') &&
    'No pod hung or crashed, so health checks had no broken pod to route around. ' +
      'They add no capacity, and cannot repair a dependency.',
}
