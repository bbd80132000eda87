import { formatTickDuration, tickStep, tickTimes } from '../base/time-ticks.ts'
import type { Millis } from '../base/units.ts'

/** Width in pixels reserved for row labels, left of the time axis. */
const AXIS_LABEL_WIDTH = 92
export const AXIS_RIGHT_MARGIN = 16
export const AXIS_TOP_MARGIN = 24

const MIN_TICK_STEP: Millis = 100
/** Minimum distance between ticks, in pixels. */
const MIN_TICK_SPACING = 56

/** Maps a time to an x coordinate. */
export type TimeScale = (time: Millis) => number

/** Creates a linear time scale. Times outside the range are clamped. */
export function createTimeScale(
  from: Millis,
  to: Millis,
  width: number,
  label = AXIS_LABEL_WIDTH,
  right = AXIS_RIGHT_MARGIN,
): TimeScale {
  const axisWidth = Math.max(80, width - label - right)
  return (time) => label + ((Math.min(Math.max(time, from), to) - from) * axisWidth) / (to - from)
}

/** Returns labeled ticks for an axis of `length` pixels, at least `minSpacing` pixels apart. */
export function computeTimeTicks(
  from: Millis,
  to: Millis,
  length: number,
  minSpacing = MIN_TICK_SPACING,
): readonly { at: Millis; text: string }[] {
  const step = Math.max(MIN_TICK_STEP, tickStep(to - from, length, minSpacing))
  return tickTimes(from, to, step).map((at) => ({ at, text: formatTickDuration(at, step) }))
}
