import type { Millis } from '../../../../base/units.ts'
import { invalidate, lookup, recordRefreshEnd, recordRefreshStart, store } from '../../../../engines/cache/cache.ts'
import { recordTrail } from '../../../../machine/trail.ts'
import type { SystemContext } from '../../model/context.ts'
import type { EdgePlan } from '../../model/plan.ts'
import type { EdgeState } from '../../model/world.ts'

/** Returned by `readCache` for a hit. */
export const HIT = -1
/** Responses never change, so every stored value has the same version. */
const VERSION = 1

/** Reads a random key. On a miss, returns the key, which must later be passed to `finishRefresh`. */
export function readCache(state: EdgeState, edge: EdgePlan, ctx: SystemContext): number {
  const cache = state.cache!
  const config = edge.cache!
  const key = ctx.edgeRandom[edge.index]!.cache.below(config.keys)
  const found = lookup(cache, config, key, 0, ctx.now)
  recordTrail(cache.trail, edge.parts.cache!, ctx)
  if (found === 'fresh') {
    state.cacheHits += 1
    return HIT
  }
  state.cacheMisses += 1
  if (found === 'nothing') ctx.because(state.flushedBy)
  recordRefreshStart(cache, config, key, ctx.now)
  recordTrail(cache.trail, edge.parts.cache!, ctx)
  return key
}

/** Stores the response to a miss. `took` is the duration of the successful attempt. */
export function storeResponse(
  { cache }: EdgeState,
  edge: EdgePlan,
  key: number,
  took: Millis,
  ctx: SystemContext,
): void {
  if (!cache) return
  store(cache, edge.cache!, key, VERSION, took, 0, ctx.now)
  recordTrail(cache.trail, edge.parts.cache!, ctx)
}

/** Ends the refresh that a miss started, whether or not it stored a response. */
export function finishRefresh({ cache }: EdgeState, edge: EdgePlan, key: number, ctx: SystemContext): void {
  if (!cache) return
  recordRefreshEnd(cache, edge.cache!, key, ctx.now)
  recordTrail(cache.trail, edge.parts.cache!, ctx)
}

/** Fills a `warm` cache with entries of evenly spread ages, so that they do not expire together. */
export function warmCache({ cache }: EdgeState, { cache: config }: EdgePlan, now: Millis): void {
  if (!cache || !config?.warm) return
  for (let key = 0; key < config.keys; key += 1)
    store(cache, config, key, VERSION, 0, 0, now - (config.ttl * key) / config.keys)
}

export function flushCache(state: EdgeState, edge: EdgePlan, ctx: SystemContext): void {
  const cache = state.cache!
  const config = edge.cache!
  state.flushedBy = ctx.number
  for (let key = 0; key < config.keys; key += 1) {
    invalidate(cache, config, key, ctx.now)
    recordTrail(cache.trail, edge.parts.cache!, ctx)
  }
}
