import type { Millis } from '../../../base/units.ts'
import { type KeyedStore, peekState } from '../../../engines/rate-limit/keyed-store.ts'
import type { LeakyQueue } from '../../../engines/rate-limit/leaky-queue.ts'
import type { SlidingCounter } from '../../../engines/rate-limit/sliding-counter.ts'
import type { Tiers } from '../../../engines/rate-limit/tiers.ts'
import { historySlot } from './history.ts'
import { LIMITER_COUNT, limiterIndex } from './lanes.ts'
import { distributedLevel, limiterLevel } from './levels.ts'
import type { LimiterWorld } from './world.ts'

/** Records every limiter's level for a key, after a call or a settings change. */
export function recordLevels(world: LimiterWorld, now: Millis, key: number, index: number, asked: boolean): void {
  const { limiters, history, configs } = world
  const at = historySlot(index)
  const row = at * LIMITER_COUNT
  for (const { lane, config } of configs.single) {
    history.levels[row + lane] = limiterLevel(world, config, lane, key, now)
  }
  history.levels[row + limiterIndex.distributed] = distributedLevel(world, false, key, now)
  history.levels[row + limiterIndex.referenceShared] = distributedLevel(world, true, key, now)
  history.levels[row + limiterIndex.hybrid] = asked ? remainingQuota(limiters.hybrid) : NaN
  history.levels[row + limiterIndex.gates] = asked ? remainingQuota(limiters.gates) : NaN
  history.levels[row + limiterIndex.referenceHybrid] = asked ? remainingQuota(limiters.referenceHybrid) : NaN
  const queue = peekState(limiters.stores[limiterIndex.leakyQueue] as KeyedStore<LeakyQueue>, key)
  history.free[at] = (queue?.free ?? 0) - world.offset
  const counter = peekState(limiters.stores[limiterIndex.slidingCounter] as KeyedStore<SlidingCounter>, key)
  history.current[at] = counter?.current ?? 0
  history.previous[at] = counter?.previous ?? 0
}

/** Returns the smallest remaining quota that any tier reported for the last call. */
function remainingQuota(tiers: Tiers): number {
  let quota = Infinity
  for (let i = 0; i < tiers.evaluated; i += 1) {
    const decision = tiers.decisions[i] as { readonly remaining: number }
    if (decision.remaining < quota) quota = decision.remaining
  }
  return quota === Infinity ? NaN : quota
}
