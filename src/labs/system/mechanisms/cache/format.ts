import { duration, flag, integer, type SectionOf } from '../../spec/field.ts'
import { MAX_CACHE_KEYS } from '../../spec/limits.ts'
import type { CacheSpec, CallSpec } from '../../spec/types.ts'
import type { CallSurroundings, MechanismFormat } from '../format.ts'

const section: SectionOf<CacheSpec> = {
  label: 'Cache',
  help: 'Stores successful responses. A hit skips the call (cache-aside).',
  fields: {
    ttl: duration('Cache TTL', 'Time to live: how long a stored response is used.', {
      required: true,
      min: 1,
      realKey: 'proxy_cache_valid',
    }),
    keys: integer('Cache keys', 'The number of distinct keys. Each call reads one of them at random.', {
      default: 1000,
      max: MAX_CACHE_KEYS,
      restarts: true,
    }),
    warm: flag('Warm start', 'The run starts with every key cached, at evenly spread ages.', { restarts: true }),
  },
}

export const cacheFormat: MechanismFormat<CacheSpec, CallSpec, CallSurroundings> = { section }
