import { formatDuration, formatRoundedDuration, type Millis } from '../../../base/units.ts'

/** Formats queued work alike for the picture, the diagram and Why. */
export const formatWork = (work: Millis): string =>
  work < 1000 ? formatDuration(Math.round(work)) : formatRoundedDuration(work)
