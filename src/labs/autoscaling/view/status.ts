import { formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import { scalerMachine } from '../../../engines/autoscaling/machine.ts'
import { topLevelState } from '../../../machine/machine.ts'
import type { Tone } from '../../../machine/part.ts'
import type { ScalingSystemData } from './data/system.ts'

/** Instances count as mostly idle below this utilization. */
const IDLE_BELOW = 0.4

export const formatTimeLeft = (time: Millis): string => formatDuration(Math.max(0, Math.ceil(time / 1000) * 1000))

/**
 * Returns the autoscaler's state, as its diagram names and colours it, and the figure behind that state.
 * An autoscaler that flaps passes through Stable between its actions, which would be a misleading name for it.
 */
export function describeAutoscaler(system: ScalingSystemData): readonly [status: string, tone: Tone] {
  const { actions, cooldownLeft, desired, isDesigned, isFlapping, reading, state } = system
  if (isDesigned) return [`Saw ${reading}`, 'plain']
  const { label, tone } = scalerMachine.states[topLevelState(state)]!
  if (cooldownLeft >= 0) return [`${label}: ${formatTimeLeft(cooldownLeft)} left`, tone]
  if (state !== 'stable') return [`${label} to ${formatNumber(desired)}`, tone]
  if (isFlapping) return [`Flapping: ${formatCount(actions, 'actions')}`, 'failed']
  return [`${label}: saw ${reading}`, tone]
}

export function describeCapacity({ capacity, isOverloaded, load }: ScalingSystemData) {
  if (isOverloaded) return ['failed', capacity < load ? 'too few' : 'catching up'] as const
  return load < capacity * IDLE_BELOW ? (['idle', 'mostly idle'] as const) : undefined
}
