import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Health checks route requests around a hung or crashed pod.',
  explainHarm({ did, other, own, params }) {
    if (own['noPod']! <= other['noPod']!) {
      if (own['falseRemovals']! > 0)
        return 'Checks should remove broken pods, but they also took healthy ones out of rotation.'
      return own['falseRestarts']! > 0 && 'Checks should restart hung pods, but they also restarted healthy ones.'
    }
    const restartsWithDatabase = params.dbCritical && ['critical', 'all'].includes(params.liveReads)
    if (did('dbDown') && restartsWithDatabase && own['falseRestarts']! > 0)
      return 'Liveness checks should restart hung pods, but testing the database restarted healthy ones.'
    if (did('dbDown', 'slowDb') && params.readyReads === 'critical' && params.dbCritical)
      return params.liveReads === 'own'
        ? 'Checking the same database removed every pod. Readiness scope “Process” prevents that.'
        : 'Checks should remove single broken pods, but all tested the same database and failed together.'
    if (own['falseRemovals']! > 0)
      return 'Checks should remove only broken pods. Removing healthy ones left some requests with no pod.'
    return own['hung']! > 0 && 'Checks route requests around a broken pod, but here no healthy pod was left.'
  },
  explainNoGain({ did, other, own }) {
    if (other['hung'] === 0 && own['hung'] === 0 && own['hungPods'] === 0)
      return !did('kill') && 'No pod hung or crashed, and checks neither add capacity nor repair a dependency.'
    return (
      own['detection'] === other['detection'] &&
      'The checks have not removed the faulty pod yet, so it still gets requests.'
    )
  },
}
