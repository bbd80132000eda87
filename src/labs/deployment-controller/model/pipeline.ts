import { createPods } from '../../../engines/rollout/pods.ts'
import { createRollout } from '../../../engines/rollout/state.ts'
import { countEndpoints, getRolloutStatus, type ReleaseContext, type ReleaseWorld, trueErrorRate } from './world.ts'

/** Renames a promoted version 2 to version 1 once the old pods are gone, so that the next release can be version 2. */
export function adoptPromotedVersion(world: ReleaseWorld, { now, params }: ReleaseContext): void {
  const { pods, rollout } = world
  const { canary, replicas, since, stable, state } = rollout
  if (state !== 'stable' || stable.version === 1) return
  if (canary.present > 0 || countEndpoints(world, 1) > 0 || stable.available !== replicas) return
  const errors = trueErrorRate(world, params, 2, now)
  world.inheritedErrors = errors === params.oldErrors ? undefined : errors
  Object.assign(rollout, createRollout(replicas, since))
  pods[1] = createPods(replicas, now)
  pods[2] = createPods(0, now)
  Object.assign(world.staleEndpoints, { 1: world.staleEndpoints[2], 2: [] })
  world.adopted += 1
  world.checks = []
  world.statusBefore = getRolloutStatus(rollout)
}

export function isReleaseDue(
  { rollout: { since, stable, state } }: ReleaseWorld,
  { now, params }: ReleaseContext,
): boolean {
  return (state === 'stable' || state === 'degraded') && stable.version === 1 && now - since >= params.releaseGap
}
