import type { Millis } from '../../../base/units.ts'
import type { PressureWorld } from './world.ts'

/** Returns the consumers' total busy time. */
export const busyTime = ({ busy, totals }: PressureWorld, now: Millis): Millis =>
  totals.worked + busy * (now - totals.workedAt)

/** Returns the consumers' total idle time since the last settings change. */
export const idleTime = (world: PressureWorld, consumers: number, now: Millis): Millis =>
  Math.max(0, consumers * (now - world.averages.since) - (busyTime(world, now) - world.averages.worked))

/** Returns the part of that time in which a green signal was on its way to the producers. */
export function feedbackIdleTime(world: PressureWorld, consumers: number, now: Millis): Millis {
  const { feedbackIdle, idleAtSignal } = world.averages
  return feedbackIdle + (idleAtSignal === undefined ? 0 : idleTime(world, consumers, now) - idleAtSignal)
}

/** Records that a green signal has left the queue, or has arrived. */
export function recordGreenSignal(
  world: PressureWorld,
  consumers: number,
  now: Millis,
  stage: 'sent' | 'arrived',
): void {
  world.averages.feedbackIdle = feedbackIdleTime(world, consumers, now)
  world.averages.idleAtSignal = stage === 'sent' ? idleTime(world, consumers, now) : undefined
}
