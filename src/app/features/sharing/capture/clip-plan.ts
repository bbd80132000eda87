import type { Millis } from '../../../../base/units.ts'
import type { PlannedAct } from '../../../../contract/preset.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'

// These durations are in playback time. A range is in virtual time.
const CLIP_LENGTH: Millis = 10_000
export const FRAME_INTERVAL: Millis = 100
/** How long a clip shows the system before the change. */
const LEAD_IN: Millis = 2000
/** Acts that follow each other within this time are one change, such as a drag. */
const GESTURE_GAP: Millis = 600
/** Of a longer change, a clip shows only the end, which leaves time for the response. */
const MAX_GESTURE: Millis = 3000

interface PlayedRun {
  readonly acts: readonly PlannedAct[]
  readonly now: Millis
  readonly speed: number
}

/** Returns the time at which the last change before `now` began. */
function findLastChange({ acts, now, speed }: PlayedRun): Millis | undefined {
  const times = acts.map(({ at }) => at).filter((at) => at <= now)
  const last = times.at(-1)
  if (last === undefined) return undefined
  const start = times.findLast((at, index) => at - (times[index - 1] ?? -Infinity) > GESTURE_GAP * speed) ?? last
  return Math.max(start, last - MAX_GESTURE * speed)
}

/** Suggests ten seconds of playback around the last change, or up to the present. It never shows what is still to come. */
export function suggestClipRange(run: PlayedRun): TimeRange {
  const { now, speed } = run
  const length = CLIP_LENGTH * speed
  const change = findLastChange(run)
  const wanted = Math.min(now - length, change === undefined ? now : change - LEAD_IN * speed)
  const grid = FRAME_INTERVAL * Math.min(1, speed)
  const from = Math.max(0, Math.ceil(wanted / grid) * grid)
  return { from, to: Math.min(from + length, now) }
}

export interface ClipPlan {
  /** Virtual time per playback time. */
  readonly speed: number
  /** The virtual time of each frame. */
  readonly times: readonly Millis[]
}

/** Plans the frames of a range. It plays at `speed`, or faster if it would otherwise take more than ten seconds. */
export function planClip({ from, to }: TimeRange, speed: number): ClipPlan {
  const fitted = Math.max(speed, (to - from) / CLIP_LENGTH)
  const steps = Math.max(1, Math.round((to - from) / (FRAME_INTERVAL * fitted)))
  const times = Array.from({ length: steps }, (_, step) => Math.round(from + ((to - from) * step) / steps))
  // The end is not rounded, because a run that was stepped is paused at an event, between two milliseconds.
  return { speed: fitted, times: [...times, to] }
}
