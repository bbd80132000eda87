import { UNLIMITED_KEYS } from './keyed-store.ts'
import type { LimiterConfig } from './limiter.ts'
import type { Tier, TiersConfig } from './tiers.ts'

/** Per-user, per-IP and global limits. */
export interface MultiTierLimits {
  readonly user: LimiterConfig
  readonly address: LimiterConfig
  readonly global: LimiterConfig
}

/** The keys of a multi-tier limiter, in the order in which they are checked. */
export const tierKeys = ['user', 'address', 'everyone'] as const satisfies readonly Tier['by'][]

/** Builds a limiter from one or more limits. A key may have any number of them, and a request must pass them all. */
export const createKeyedTiersConfig = (
  limits: readonly Omit<Tier, 'name'>[],
  commit: TiersConfig['commit'] = 'together',
  keys = UNLIMITED_KEYS,
): TiersConfig => ({
  commit,
  keys,
  tiers: tierKeys.flatMap((key) =>
    limits
      .filter(({ by }) => by === key)
      .map(({ by, limit }): Tier => ({ name: by === 'everyone' ? 'global' : by, by, limit })),
  ),
})
