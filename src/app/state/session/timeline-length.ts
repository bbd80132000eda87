import type { Millis } from '../../../base/units.ts'

/** The fraction of the timeline that a run may fill before the timeline is extended. */
const MAX_FILL = 0.95
const FACTORS = [1, 2, 3, 6, 12, 30, 60]

/** Returns a round timeline length that leaves space for the run to grow. */
export function getTimelineLength(end: Millis, min: Millis): Millis {
  const wanted = Math.max(end / MAX_FILL, min)
  let unit = 1000
  while (unit * 60 < wanted) unit *= 60
  return (FACTORS.find((factor) => factor * unit >= wanted) ?? 60) * unit
}
