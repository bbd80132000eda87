import { formatDuration, type Millis } from './units.ts'

const MINUTE: Millis = 60_000

/** Estimates the time remaining from the elapsed time and completed fraction: "about 8 s left". */
export function formatTimeRemaining(elapsed: Millis, share: number): string {
  const left = (elapsed / share) * (1 - share)
  if (!Number.isFinite(left)) return 'time left unknown'
  const unit = left < 2 * MINUTE ? 1000 : MINUTE
  return `about ${formatDuration(Math.ceil(left / unit) * unit)} left`
}
