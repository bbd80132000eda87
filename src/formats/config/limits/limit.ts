import { formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import { isUnreadableValue } from '../../syntax/notice.ts'
import type { ConfigEntry, ReadFailure } from '../config.ts'

/** An imported rate limit. */
export interface RateLimit extends ConfigEntry {
  readonly kind: 'bucket' | 'fixedWindow' | 'slidingWindow'
  /** Requests per `window`. Both are positive. A bucket refills at this rate. */
  readonly limit: number
  readonly window: Millis
  /** Maximum number of requests allowed at once after an idle period. */
  readonly burst: number
  /** How long an excess request may be delayed. If undefined, it is rejected immediately. */
  readonly maxWait?: Millis | undefined
  /** Set if the limit counts the requests that may be delayed, so that `maxWait` depends on its rate. */
  readonly maxWaiting?: number
  /** What the limit is keyed by. Undefined if application code chooses the key. */
  readonly by?: 'user' | 'address' | 'everyone' | undefined
  /** All replicas share one count. */
  readonly shared?: boolean
  /** The limit holds only for requests with a certain value, such as a path or a plan. */
  readonly isConditional?: boolean
  /** The key comes from NGINX's `map` or `geo`, so the limit can exempt some requests. */
  readonly isKeyMapped?: boolean
  /** The key is an address that NGINX's realip module takes from a proxy's header. */
  readonly hasRealIp?: boolean
  /** Rejections are only logged. */
  readonly isDryRun?: boolean
  /** The most requests that may be in progress at once, if another setting limits that. */
  readonly concurrency?: number | undefined
  /** A file that was not imported, and that could put another limit on the same requests. */
  readonly missingFile?: string | undefined
}

/** Requests per second that a limit allows in the long run. */
export const sustainedRate = ({ limit, window }: RateLimit): number => (limit * 1000) / window

/** Names a limit with its rate: "limit-rpm (50 per 1 min)". */
export const describeRateLimit = ({ limit, name, window }: RateLimit): string =>
  `${name} (${formatNumber(limit)} per ${formatDuration(window)})`

/** A partially parsed limit. If `burst` is omitted, it defaults to `limit`. */
type Draft = Omit<RateLimit, 'limit' | 'window' | 'burst'> & {
  readonly limit: number | undefined
  readonly window: Millis | undefined
  readonly burst?: number | undefined
}

/** Validates a draft. A missing or non-positive number is an error and never gets a default. `near` locates it. */
export function validateRateLimit(draft: Draft, near: readonly string[] = []): RateLimit | ReadFailure {
  const { limit, window, name, notices } = draft
  const burst = 'burst' in draft ? draft.burst : limit
  if (limit && window && burst && Math.min(limit, window, burst) > 0) return { ...draft, limit, window, burst }
  const reason = notices.find(isUnreadableValue)?.problem ?? 'it needs a positive request count and duration'
  return {
    failed: `The limit of ${name} cannot be read: ${reason}.`,
    near,
  }
}

/** Window length for each time unit that gateways accept. */
export const unitDurations: ReadonlyMap<string, Millis> = new Map([
  ['second', 1000],
  ['minute', 60_000],
  ['hour', 3_600_000],
  ['day', 86_400_000],
  ['week', 7 * 86_400_000],
  ['month', 30 * 86_400_000],
  ['year', 365 * 86_400_000],
])
