import type { LimiterAlgorithm } from './algorithm.ts'
import { minTimeIncrement, ROUNDING_TOLERANCE, setAllowed, setDecision } from './decision.ts'

/**
 * A bucket starts with `capacity` tokens and refills at `rate`. A request is allowed if tokens ≥ cost, within the
 * rounding tolerance. A rate of 0 never refills; an infinite rate allows everything.
 */
export interface TokenBucketConfig {
  readonly kind: 'tokenBucket'
  readonly rate: number
  readonly capacity: number
  /**
   * Maximum time that a request may wait for reserved tokens instead of being rejected. Defaults to 0. Models
   * bucket4j's blocking `tryConsume`, x/time/rate's `Wait` with a deadline, and NGINX between `delay` and `burst`.
   */
  readonly longestWait?: number
}

/** The token balance as of the last allowed request. Negative while waiting requests hold reservations. */
export interface TokenBucket {
  tokens: number
  last: number
}

/** Returns the balance at `now` without modifying the bucket. A clock rollback counts as no elapsed time. */
export function tokensAt(config: TokenBucketConfig, bucket: TokenBucket, now: number): number {
  const tokens = now > bucket.last ? bucket.tokens + (now - bucket.last) * config.rate : bucket.tokens
  return tokens > config.capacity ? config.capacity : tokens
}

/**
 * Token bucket. Rejected requests consume nothing. After a clock rollback, refilling resumes from the new time. With
 * waiting, only an allowed request moves the bucket's clock back, as in x/time/rate's `reserveN`.
 */
export const tokenBucket: LimiterAlgorithm<TokenBucketConfig, TokenBucket> = {
  create: (config, now) => ({ tokens: config.capacity, last: now }),

  reset(config, bucket, now) {
    bucket.tokens = config.capacity
    bucket.last = now
  },

  isIdle: (config, bucket, now) => tokensAt(config, bucket, now) >= config.capacity,

  check(config, bucket, now, cost, decision) {
    if (now < bucket.last && creditOf(config) === 0) bucket.last = now
    if (config.rate === Infinity) return setAllowed(decision, Infinity, 0)
    const tokens = tokensAt(config, bucket, now)
    const credit = creditOf(config)
    const passes = suffices(tokens + credit, cost) && cost <= config.capacity + ROUNDING_TOLERANCE
    const left = passes ? tokens - cost : tokens
    const wait = passes ? 0 : Math.max(0, bucket.last - now) + (cost - tokens - credit) / config.rate
    const reason = passes ? 'none' : cost > config.capacity ? 'cost' : 'limit'
    const isWaitTooShort = reason === 'cost' || !suffices(tokensAt(config, bucket, now + wait) + credit, cost)
    const retryAfter = isWaitTooShort ? extendWait(config, bucket, now, cost, wait) : wait
    const delay = passes && credit > 0 ? waitForTokens(config.rate, tokens, now, cost) : 0
    setDecision(decision, reason, wholeRequests(left + credit), retryAfter, fillTime(config, left), delay)
  },

  take(config, bucket, now, cost) {
    const left = config.rate === Infinity ? config.capacity : tokensAt(config, bucket, now) - cost
    bucket.tokens = left > 0 || left < -ROUNDING_TOLERANCE ? left : 0
    bucket.last = now
  },

  reconfigure(from, _to, bucket, now) {
    bucket.tokens = tokensAt(from, bucket, now)
    bucket.last = now
  },
}

/** Returns how many tokens may be reserved in advance: the refill during the maximum wait. */
function creditOf({ capacity, longestWait = 0, rate }: TokenBucketConfig): number {
  return longestWait > 0 && rate > 0 && capacity >= 1 ? longestWait * rate : 0
}

/**
 * Returns the time until the balance grows from `tokens` to `cost`: 0 if already sufficient, otherwise Infinity at
 * rate 0.
 */
export function waitForTokens(rate: number, tokens: number, now: number, cost: number): number {
  if (suffices(tokens, cost)) return 0
  if (rate === 0) return Infinity
  let wait = (cost - tokens) / rate
  for (let more = minTimeIncrement(now, wait); !suffices(tokens + (now + wait - now) * rate, cost); more *= 2)
    wait += more
  return wait
}

const suffices = (tokens: number, cost: number): boolean => tokens + ROUNDING_TOLERANCE >= cost

const wholeRequests = (tokens: number): number => Math.floor(tokens + ROUNDING_TOLERANCE)

const fillTime = (config: TokenBucketConfig, tokens: number): number =>
  tokens < config.capacity ? (config.capacity - tokens) / config.rate : 0

/** Extends a retry delay that floating-point rounding made too short. */
function extendWait(config: TokenBucketConfig, bucket: TokenBucket, now: number, cost: number, wait: number): number {
  if (cost > config.capacity || config.rate === 0) return Infinity
  const credit = creditOf(config)
  let longer = wait
  for (
    let more = minTimeIncrement(now, wait);
    !suffices(tokensAt(config, bucket, now + longer) + credit, cost);
    more *= 2
  ) {
    longer += more
  }
  return longer
}
