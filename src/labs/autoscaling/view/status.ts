import { formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import { scalerMachine } from '../../../engines/autoscaling/machine.ts'
import { topLevelState } from '../../../machine/machine.ts'
import type { Tone } from '../../../machine/part.ts'
import type { ScalingSystemData } from './data/system.ts'

/** Instances count as mostly idle below this utilization. */
const IDLE_BELOW = 0.4

const formatTimeLeft = (time: Millis): string => formatDuration(Math.max(0, Math.ceil(time / 1000) * 1000))

/**
 * Returns the autoscaler's state, as its diagram names and colours it, and the figure behind that state.
 * Stable would be a misleading name for one that flaps, has just scaled without a cooldown, or has too few instances.
 */
export function describeAutoscaler(system: ScalingSystemData): readonly [status: string, tone: Tone] {
  const { actedAt, actions, change, cooldownLeft, desired, isDesigned, isFlapping, reading, state } = system
  if (isDesigned) return [`Saw ${reading}`, 'plain']
  const { label, tone } = scalerMachine.states[topLevelState(state)]!
  if (cooldownLeft >= 0) return [`${label}: ${formatTimeLeft(cooldownLeft)} left`, tone]
  if (state !== 'stable') return [`${label} to ${formatNumber(desired)}`, tone]
  if (isFlapping) return [`Flapping: ${formatCount(actions, 'actions')}`, 'failed']
  if (actedAt >= 0 && change !== 0)
    return [`Scaled ${change > 0 ? 'up' : 'down'} to ${formatNumber(desired)}`, 'caution']
  if (system.isBlocked) return [`Blocked: saw ${reading}`, system.isOverloaded ? 'failed' : 'caution']
  if (system.isOverloaded || system.load > system.capacity) return [`Behind: saw ${reading}`, 'caution']
  return [system.isReadingOld ? `${label} until next check` : `${label}: saw ${reading}`, tone]
}

export function describeCapacity({ capacity, cpu, isOverloaded, load }: ScalingSystemData) {
  if (isOverloaded) return ['failed', capacity < load ? 'too few' : 'catching up'] as const
  // The meter still shows the work of a backlog that has just been cleared.
  return load < capacity * IDLE_BELOW && !(cpu > 0.5) ? (['idle', 'mostly idle'] as const) : undefined
}
