import { front } from '../../../src/base/ring-buffer.ts'
import type { RateLimitDecision } from '../../../src/engines/rate-limit/decision.ts'
import type { HybridSettings } from '../../../src/engines/rate-limit/hybrid.ts'
import { type KeyedStore, peekState, UNLIMITED_KEYS } from '../../../src/engines/rate-limit/keyed-store.ts'
import type { LeakyQueue } from '../../../src/engines/rate-limit/leaky-queue.ts'
import { algorithmOf, type LimiterConfig, type LimiterState } from '../../../src/engines/rate-limit/limiter.ts'
import { createKeyedTiersConfig, type MultiTierLimits } from '../../../src/engines/rate-limit/multi-tier.ts'
import type { TiersConfig } from '../../../src/engines/rate-limit/tiers.ts'

/**
 * The reference settings, in seconds: 100/s with bursts of 200, 1000/min per user and 100/min per IP. The IP limit is
 * always reached first.
 */
export const defaultHybridSettings: HybridSettings = {
  burstRate: 100,
  burstCapacity: 200,
  userLimit: 1000,
  userWindow: 60,
  addressLimit: 100,
  addressWindow: 60,
}

/** Returns the next release time, or Infinity if the queue is empty. */
export const nextRelease = (queue: LeakyQueue): number => (queue.waiting.size > 0 ? front(queue.waiting) : Infinity)

/** Builds a limiter that allows a request only if the user, IP and global limits all allow it. */
export const createMultiTierConfig = (
  limits: MultiTierLimits,
  commit: TiersConfig['commit'] = 'together',
  keys = UNLIMITED_KEYS,
): TiersConfig =>
  createKeyedTiersConfig(
    [
      { by: 'user', limit: limits.user },
      { by: 'address', limit: limits.address },
      { by: 'everyone', limit: limits.global },
    ],
    commit,
    keys,
  )

/** Checks a request for `key` without consuming quota or creating the key. */
export function previewForKey<Config extends LimiterConfig>(
  config: Config,
  keyed: KeyedStore<LimiterState<Config>>,
  key: number,
  now: number,
  cost: number,
  decision: RateLimitDecision,
): void {
  const algorithm = algorithmOf(config)
  algorithm.check(config, peekState(keyed, key) ?? algorithm.create(config, now), now, cost, decision)
}
