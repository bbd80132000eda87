import { formatDuration, type Millis } from '../../../base/units.ts'
import { exponentialDelay } from '../../../engines/backoff.ts'
import { applicable } from '../../../formats/export.ts'
import type { Cluster, RetryLimit } from '../cluster.ts'
import type { Match } from '../match.ts'

/** A delay that doubles from `base` up to `max`, and is then scaled by a random factor from `low` to `high`. */
export interface Backoff {
  readonly base: Millis
  readonly max: Millis
  readonly low: number
  readonly high: number
}

/** The timeout and retries of one call. Durations are whole milliseconds, and a missing timeout is Infinity. */
export interface RetryPolicy extends Cluster {
  /** Sentences that begin the file's comments. */
  readonly summary: readonly string[]
  /** Whether `timeout` applies to each attempt instead of to all of them. */
  readonly perAttempt: boolean
  /** The limit on all attempts and their backoff. */
  readonly totalTimeout: Millis
  readonly retries: number
  /** Failed connections, 500 responses, 502 and 503 responses, and timeouts. */
  readonly retryOn: Readonly<Record<'connect' | 'errors' | 'rejections' | 'timeouts', boolean>>
  /** Whether a 429 response is retried. Absent if the called service has no rate limit. */
  readonly retriesRateLimited?: boolean | undefined
  readonly backoff: Backoff
  readonly cancels: boolean
  readonly budget: RetryLimit
  /** Replicas of the called service, if known. */
  readonly hosts?: number
  /** The requests that the policy applies to, unless it applies to all of the host's. */
  readonly match?: Match | undefined
  /** The requests that are exempt from the policy. Their routes come first. */
  readonly except?: readonly Match[]
}

/** Returns the longest total delay before a number of retries. */
export function totalBackoff({ base, high, max }: Backoff, retries: number): Millis {
  let total = 0
  for (let retry = 0; retry < retries; retry += 1) total += high * exponentialDelay(base, retry, max)
  return total
}

export const retriedStatuses = ({ errors, rejections }: RetryPolicy['retryOn']): readonly string[] =>
  applicable(errors && '500', rejections && '502', rejections && '503')

/** Formats "3 attempts of at most 800 ms". */
export const describeAttempts = (attempts: number, timeout: Millis): string =>
  `${attempts} ${attempts === 1 ? 'attempt' : 'attempts'} of at most ${formatDuration(timeout)}`

/** Ends a sentence about a duration by comparing it with the caller's timeout. */
export const describeFit = (fits: boolean, allowed: Millis): string =>
  allowed === Infinity
    ? '.'
    : `, which ${fits ? 'fits' : 'does NOT fit'} within its caller's ${formatDuration(allowed)} timeout.`
