import type { CacheConfig } from '../../../engines/cache/cache.ts'
import { cacheProfiles } from '../../../engines/cache/profiles.ts'
import { power } from '../../../sim/exact.ts'
import type { CacheSpec } from '../../format/types.ts'

export interface CachePlan extends CacheConfig, Pick<CacheSpec, 'keys' | 'warm' | 'coalesce'> {
  /** The cumulative Zipf weights of the keys, for sampling. Undefined if all keys are equally popular. */
  readonly popularity: Float64Array | undefined
}

function zipfWeights(keys: number, skew: number): Float64Array {
  let total = 0
  return Float64Array.from({ length: keys }, (_, key) => {
    total += power(key + 1, -skew)
    return total
  })
}

export const planCache = ({ coalesce, keys, skew, ttl, warm }: CacheSpec): CachePlan => ({
  ...cacheProfiles.aside,
  ttlJitter: 0,
  beta: 0,
  refreshAfter: 0,
  ttl,
  keys,
  warm,
  coalesce,
  popularity: skew > 0 ? zipfWeights(keys, skew) : undefined,
})
