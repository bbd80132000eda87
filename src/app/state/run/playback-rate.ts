import type { Millis } from '../../../base/units.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { findPreset } from '../session/scenario-edits.ts'
import type { Session } from '../session/session.ts'

/** Wall-clock window over which the actual playback speed is measured. */
const MEASUREMENT_WINDOW: Millis = 1500
const MIN_SPEED_RATIO = 0.9

/** Wall-clock and virtual time of the last measurement. */
let lastSample = { wall: 0, time: 0 }

/** Returns the actual playback speed over the last window if it is below the selected speed. */
export function measurePlaybackSpeed(
  { position, underway }: Frame,
  { playing, speed, actualSpeed: pace }: Session,
): number | undefined {
  const wall = performance.now()
  const elapsed = wall - lastSample.wall
  const plays = playing && !underway
  if (plays && elapsed < MEASUREMENT_WINDOW) return pace
  const actualSpeed = (position.time - lastSample.time) / elapsed
  lastSample = { wall, time: position.time }
  // Discard windows that include a start, a rewind or a suspended tab.
  return plays && elapsed < 2 * MEASUREMENT_WINDOW && actualSpeed >= 0 && actualSpeed < speed * MIN_SPEED_RATIO
    ? actualSpeed
    : undefined
}

/** Operations shorter than this show no progress indicator. */
const PROGRESS_DELAY: Millis = 400

let startedAt: Millis | undefined

/** Returns the start time of the current operation once it is slow enough to show progress. */
export function trackSlowOperation({ underway }: Frame): Millis | undefined {
  startedAt = underway && (startedAt ?? performance.now())
  return startedAt !== undefined && performance.now() - startedAt > PROGRESS_DELAY ? startedAt : undefined
}

/** Returns the preset's initial speed, or the selected speed if there is no preset. */
export function getPresetSpeed({ lab, preset, speed }: Session): number {
  const own = findPreset(lab, preset)
  return own ? (own.speed ?? 1) : speed
}
