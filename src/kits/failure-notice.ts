import type { Millis } from '../base/units.ts'
import type { Caption } from '../contract/caption.ts'
import { isCalm, joinCaptions } from '../contract/caption.ts'

/** How long a caption keeps reporting a failed request. */
const NOTICE_DURATION: Millis = 3000

/** Whether a failure is recent enough for a caption to report. NaN means that there has been none. */
export const isRecentFailure = (sinceFailure: Millis): boolean => sinceFailure < NOTICE_DURATION

/**
 * Adds a notice to a healthy caption while requests are failing. A mechanism can be in its normal state and still miss
 * failures.
 */
export const withFailureNotice = (caption: Caption, sinceFailure: Millis, notice: () => Caption): Caption =>
  isCalm(caption) && isRecentFailure(sinceFailure) ? joinCaptions(caption, notice()) : caption
