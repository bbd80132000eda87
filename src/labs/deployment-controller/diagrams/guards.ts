import type { Millis } from '../../../base/units.ts'
import {
  countGuard,
  formatCountdown,
  type Guard,
  type Guards,
  levelGuard,
  timerGuard,
} from '../../../contract/guard.ts'
import { ERROR_LIMIT } from '../../../engines/rollout/analysis.ts'
import { nextFlaggerTick } from '../../../engines/rollout/flagger.ts'
import { getRolloutSteps, isDeployment } from '../../../engines/rollout/rollout.ts'
import type { ReleaseWorld } from '../model/world.ts'

/** The controller acts on an expired timer in its next reconcile pass. */
const NEXT_PASS = 'on next pass'

const podGuard = (available: number, needed: number, blockedBy: string): Guard =>
  levelGuard(`${available} of ${needed} pods`, available, [0, needed], available >= needed, blockedBy)

/** Failed checks abort a release once they exceed their limit. */
const limitGuard = (count: number, limit: number, blockedBy?: string): Guard => ({
  ...countGuard(count, limit + 1, blockedBy),
  text: `${count} failed, max ${limit}`,
})

/** The pause of the current step. Undefined while its pods are starting. */
function pauseGuard({ config, rollout }: ReleaseWorld, now: Millis): Guard | undefined {
  if (rollout.state !== 'progressing.watching') return undefined
  if (config.strategy === 'flagger')
    return timerGuard(rollout.analysis.lastCheckAt, nextFlaggerTick(rollout, config), now, NEXT_PASS)
  const pause = getRolloutSteps(config)[rollout.step]?.pause ?? 0
  return timerGuard(rollout.pauseFrom, rollout.pauseFrom + pause, now, NEXT_PASS)
}

/** The release is done when the last step's pause ends, so its guard fills over all steps. */
function stepGuards(world: ReleaseWorld, pods: Guard, now: Millis): Guards {
  const { step } = world.rollout
  const { length } = getRolloutSteps(world.config)
  const pause = pauseGuard(world, now)
  if (length === 1) return { passes: pause ?? pods }
  const isLast = step >= length - 1
  const done = Math.min(length, step + (pause?.progress ?? 0))
  const text = isLast && pause ? pause.text : `step ${Math.min(length, step + 1)} of ${length}`
  return { steps: isLast ? undefined : pause, passes: levelGuard(text, done, [0, length], done === length, NEXT_PASS) }
}

/** The pods, pauses, failed checks and progress deadline of a release. */
export function rolloutGuards(world: ReleaseWorld, now: Millis): Guards {
  const { config, rollout } = world
  const { analysis, canary, progress, stable, state } = rollout
  const isFlagger = config.strategy === 'flagger'
  const nextTick = isFlagger ? `check in ${formatCountdown(nextFlaggerTick(rollout, config) - now)}` : undefined
  const podDelay = nextTick ?? 'scaling down'
  // Completing a promotion swaps the two replica sets.
  const released = state === 'stable' ? stable : canary
  const ready = podGuard(released.available, isDeployment(config) ? config.replicas : released.desired, podDelay)
  // Flagger's canary Deployment stays up beside the updated primary.
  const promoted = isFlagger ? Math.max(0, released.available - config.replicas) : released.available
  const failed = limitGuard(analysis.failed, config.failureLimit, nextTick ?? 'on next check')
  const isUnready = [stable, canary].some(({ available, desired }) => available < desired)
  const deadline = timerGuard(progress.at, progress.at + config.deadline, now, nextTick ?? NEXT_PASS)
  return {
    ready,
    ...stepGuards(world, ready, now),
    completes: podGuard(promoted, config.replicas, podDelay),
    restores: podGuard(stable.available, config.replicas, 'scaling down'),
    ...(config.analysed && { fails: failed }),
    ...(config.analysed && !isFlagger && { failsLate: failed, errs: limitGuard(analysis.errors, ERROR_LIMIT) }),
    ...(isFlagger && isUnready && { timesOut: deadline }),
    ...(!isFlagger && state === 'progressing.addingPods' && { stalls: deadline }),
  }
}
