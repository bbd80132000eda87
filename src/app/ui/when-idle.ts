import { afterFirstPicture, isPicturePending } from './first-picture.ts'

/** Pause in milliseconds after the first picture, in which its diagram and chart have the connection to themselves. */
const HEAD_START = 1500
/** Timeout in milliseconds, because playback on a slow machine may leave no idle time. */
const IDLE_TIMEOUT = 5000

/** Runs a callback when the browser is idle, and never before the first picture. */
export function whenIdle(work: () => void): void {
  if (isPicturePending()) void afterFirstPicture(async () => setTimeout(() => whenIdle(work), HEAD_START))
  else if ('requestIdleCallback' in window) requestIdleCallback(work, { timeout: IDLE_TIMEOUT })
  else setTimeout(work)
}
