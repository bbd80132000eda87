import type { Invariant } from '../../../contract/lab.ts'
import { isFleetConsistent } from '../../../engines/autoscaling/fleet.ts'
import { resolvePodLimits } from '../../../engines/rollout/deployment.ts'
import { isReleasing } from '../../../engines/rollout/rollout.ts'
import type { params } from '../params/index.ts'
import { getRolloutStatus, getTrafficShare, hasRollingLimits, type ReleaseWorld } from './world.ts'

export const invariants: readonly Invariant<typeof params, ReleaseWorld>[] = [
  {
    key: 'limits',
    label: 'The controller stays within max surge and max unavailable',
    unchecked: 'These limits apply to rolling updates, and to canaries without a router.',
    holds({ config, statusBefore, rollout }, set) {
      if (!hasRollingLimits(set)) return undefined
      const { minAvailable: min, maxPods: max } = resolvePodLimits(config)
      const left = getRolloutStatus(rollout)
      // Crashes, tightened limits and replica count changes are not violations by the controller.
      const isAvailable =
        left.available >= Math.min(min, statusBefore.available) || left.replicas !== statusBefore.replicas
      return isAvailable && left.pods <= Math.max(max, statusBefore.pods)
    },
  },
  {
    key: 'replicas',
    label: 'Lost pods are replaced, and the replica count is maintained between releases',
    holds: ({ config, pods, rollout: { stable, state } }) =>
      isFleetConsistent(pods[1].fleet) &&
      isFleetConsistent(pods[2].fleet) &&
      (!['stable', 'degraded'].includes(state) || pods[stable.version].fleet.desired === config.replicas),
  },
  {
    key: 'weight',
    label: 'The weight increases only when the new version has enough ready pods',
    holds: ({ statusBefore, pods, rollout: { canary, replicas, weight } }) =>
      weight <= statusBefore.weight || 100 * pods[canary.version].ready >= weight * replicas,
  },
  {
    key: 'back',
    label: 'A version that was rolled back gets no traffic once its endpoints are removed',
    holds(world) {
      const { canary, state } = world.rollout
      const isPropagating = world.staleEndpoints[canary.version].length > 0
      return state !== 'degraded' || isPropagating || getTrafficShare(world, canary.version) === 0
    },
  },
  {
    key: 'stays',
    label: 'An aborted release never resumes automatically',
    holds: ({ statusBefore, rollout }) =>
      !['rollingBack', 'degraded'].includes(statusBefore.state) || !isReleasing(rollout),
  },
  {
    key: 'calls',
    label: 'Every request succeeds, fails or is rejected',
    holds: ({ calls }) => calls.offered === calls.good1 + calls.good2 + calls.failed + calls.refused,
  },
  {
    key: 'checks',
    label: 'Every failed check that counts towards the verdict is recorded',
    holds: ({ checks: made, rollout }) => rollout.analysis.failed === made.filter(({ isFailure }) => isFailure).length,
  },
]
