import type { Millis } from '../../../base/units.ts'
import type { LimiterAlgorithm } from '../../../engines/rate-limit/algorithm.ts'
import { createDecision } from '../../../engines/rate-limit/decision.ts'
import { type KeyedStore, peekState } from '../../../engines/rate-limit/keyed-store.ts'
import { algorithmOf, type LimiterConfig, type LimiterState } from '../../../engines/rate-limit/limiter.ts'
import { referenceWait } from '../../../engines/rate-limit/reference.ts'
import { scoreAt } from '../../../engines/rate-limit/sorted-set.ts'
import type { Tiers, TiersConfig } from '../../../engines/rate-limit/tiers.ts'
import type { TokenBucket } from '../../../engines/rate-limit/token-bucket.ts'
import { deepCopy } from '../../../sim/copy.ts'
import { limiterIndex } from '../model/lanes.ts'
import { listTierLimits, type TierLimit } from '../model/tier-limits.ts'
import { addressOf, type LimiterWorld, selectedUser } from '../model/world.ts'
import type { LimiterParams } from '../params/index.ts'

/** What a limiter would report for a unit-cost call made now. Unreported values are NaN. */
export interface QuotaStatus {
  readonly remaining: number
  readonly wait: Millis
  /** How long the call would be queued. */
  readonly delay: Millis
  /** Time until the key's full quota is restored. */
  readonly reset: Millis
}

const decision = createDecision()
const unreported: QuotaStatus = { remaining: NaN, wait: NaN, delay: 0, reset: NaN }

/** Checks a copy of the state, because a check may drop expired entries. */
function previewLimiter(
  config: LimiterConfig,
  store: KeyedStore<LimiterState<LimiterConfig>>,
  key: number,
  clock: Millis,
): QuotaStatus {
  const algorithm: LimiterAlgorithm<LimiterConfig, LimiterState<LimiterConfig>> = algorithmOf(config)
  const state = peekState(store, key)
  algorithm.check(config, state === undefined ? algorithm.create(config, clock) : deepCopy(state), clock, 1, decision)
  const { allowed, delay, remaining, resetAfter, retryAfter } = decision
  const quota = remaining + (allowed ? 1 : 0)
  if (config.kind !== 'referenceTokenBucket') return { remaining: quota, wait: retryAfter, delay, reset: resetAfter }
  // The naive bucket reports a stale retry delay from its last request, and no reset time.
  const wait = state === undefined ? 0 : referenceWait(config, state as TokenBucket)
  return { remaining: quota, wait, delay: 0, reset: NaN }
}

const previewEachTier = (config: TiersConfig, tiers: Tiers, user: number, address: number, clock: Millis) =>
  config.tiers.map((tier, i) => {
    const key = tier.by === 'user' ? user : tier.by === 'address' ? address : 0
    return previewLimiter(tier.limit, tiers.stores[i] as KeyedStore<LimiterState<LimiterConfig>>, key, clock)
  })

/** Returns each limit of the multi-tier limiter with its status for the selected user. */
export function getTierStatuses(
  { configs, limiters, offset }: LimiterWorld,
  params: LimiterParams,
  now: Millis,
): readonly (TierLimit & QuotaStatus)[] {
  const user = selectedUser(params)
  const statuses = previewEachTier(configs.gates, limiters.gates, user, addressOf(params, user), now + offset)
  return listTierLimits(params).map((limit, i) => ({ ...limit, ...(statuses[i] as QuotaStatus) }))
}

/** Returns the hybrid limiter's burst, sustained and IP limits, with the quota that the selected user has left. */
export function getHybridLevels({ configs, limiters, offset }: LimiterWorld, params: LimiterParams, now: Millis) {
  const user = selectedUser(params)
  const statuses = previewEachTier(configs.hybrid, limiters.hybrid, user, addressOf(params, user), now + offset)
  const limits = [
    { name: 'Burst', by: 'user', top: params.hybridBurst },
    { name: 'Sustained', by: 'user', top: params.hybridLimit },
    { name: 'IP', by: 'address', top: params.hybridAddress },
  ] as const
  return limits.map((limit, i) => ({ ...limit, level: statuses[i]!.remaining }))
}

function previewTiers(config: TiersConfig, tiers: Tiers, user: number, address: number, clock: Millis): QuotaStatus {
  let remaining = Infinity
  let wait = 0
  let reset = 0
  for (const status of previewEachTier(config, tiers, user, address, clock)) {
    if (status.remaining < remaining) remaining = status.remaining
    if (!(status.wait <= wait)) wait = status.wait
    if (!(status.reset <= reset)) reset = status.reset
  }
  return { remaining, wait, delay: 0, reset }
}

/** Combines local gateway limits. The longest wait is enough whichever gateway receives the call. */
function previewGateways(
  config: LimiterConfig,
  stores: LimiterWorld['limiters']['alone'],
  key: number,
  clock: Millis,
): QuotaStatus {
  const status = stores.map((store) =>
    previewLimiter(config, store as KeyedStore<LimiterState<LimiterConfig>>, key, clock),
  )
  return {
    remaining: status.reduce((sum, { remaining }) => sum + remaining, 0),
    wait: Math.max(...status.map(({ wait }) => wait)),
    delay: 0,
    reset: Math.max(...status.map(({ reset }) => reset)),
  }
}

/** Previews the shared server's response using the configured clock. Add-then-remove reports no retry delay. */
function previewDistributed(
  { configs, limiters, key, offset }: LimiterWorld,
  params: LimiterParams,
  now: Millis,
): QuotaStatus {
  if (configs.alone) return previewGateways(configs.alone, limiters.alone.slice(0, params.gateways), key, now + offset)
  if (params.order === 'addThenRemove') return unreported
  const set = peekState(limiters.shared.sets, key)
  const time = params.clock === 'server' ? now : now + offset
  const excess = set === undefined ? -params.limit : set.count - params.limit
  if (set === undefined || excess < 0) return { remaining: -excess, wait: 0, delay: 0, reset: params.window }
  const wait = scoreAt(set, excess) + params.window - time
  return { remaining: 0, wait: wait > 0 ? wait : 0, delay: 0, reset: params.window }
}

/** Returns a limiter's quota status for the selected user. */
export function getQuotaStatus(world: LimiterWorld, params: LimiterParams, lane: number, now: Millis): QuotaStatus {
  const { configs, limiters } = world
  const clock = now + world.offset
  const single = configs.single.find((item) => item.lane === lane)
  if (single)
    return previewLimiter(
      single.config,
      limiters.stores[lane] as KeyedStore<LimiterState<LimiterConfig>>,
      world.key,
      clock,
    )
  if (lane === limiterIndex.distributed) return previewDistributed(world, params, now)
  const user = selectedUser(params)
  const address = addressOf(params, user)
  if (lane === limiterIndex.hybrid) return previewTiers(configs.hybrid, limiters.hybrid, user, address, clock)
  if (lane === limiterIndex.gates) return previewTiers(configs.gates, limiters.gates, user, address, clock)
  if (lane !== limiterIndex.referenceHybrid) return unreported
  // The naive hybrid limiter returns only a boolean and a message.
  return {
    ...previewTiers(configs.referenceHybrid, limiters.referenceHybrid, user, address, clock),
    wait: NaN,
    reset: NaN,
  }
}
