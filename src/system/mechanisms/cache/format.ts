import type { Millis } from '../../../base/units.ts'
import { decimal, duration, flag, integer, type SectionOf } from '../../format/field.ts'
import { MAX_CACHE_KEYS } from '../../format/limits.ts'
import type { CacheSpec, CallSpec } from '../../format/types.ts'
import { quote } from '../../format/values.ts'
import type { CallSurroundings, MechanismFormat } from '../format.ts'

type CacheSettings = Omit<CacheSpec, 'server'>

/** The settings of a cache server's lookups, with their defaults. */
const lookupDefaults: Readonly<Record<string, Millis>> = { timeout: 1000, latency: 0 }

const section: SectionOf<CacheSettings> = {
  label: 'Cache',
  help: 'Stores successful responses. A hit skips the call (cache-aside).',
  otherKeys: { server: 'The service that holds the entries. Each lookup is a call to it, and a failed one is a miss.' },
  fields: {
    ttl: duration('Cache TTL', 'Time to live: how long a stored response is used.', {
      required: true,
      min: 1,
      usual: [1000, 3_600_000],
      realKey: 'proxy_cache_valid',
    }),
    keys: integer('Cache keys', 'The number of distinct keys. Each call reads one of them at random.', {
      default: 1000,
      max: MAX_CACHE_KEYS,
      restarts: true,
    }),
    warm: flag('Warm start', 'The run starts with every key cached, at evenly spread ages.', { restarts: true }),
    skew: decimal(
      'Key skew',
      'The Zipf exponent of key popularity. With 0 all keys are equal; with 1 the first is read twice as often as the second.',
      {
        default: 0,
        min: 0,
        max: 3,
        advanced: true,
      },
    ),
    coalesce: flag(
      'Coalesce misses',
      'Each calling replica makes one call per key at a time. Other misses share its result.',
      { realKey: 'singleflight' },
    ),
    timeout: duration(
      'Lookup timeout',
      'How long a lookup waits for the `server`. Defaults to 1 s. 0 means no timeout.',
      {
        valueNames: { 0: 'None' },
        realKey: 'read_timeout',
      },
    ),
    latency: duration('Lookup latency', 'The one-way network delay to the `server`. Defaults to 0.', {
      step: 0.1,
      advanced: true,
    }),
  },
}

export const cacheFormat: MechanismFormat<CacheSettings, CallSpec, CallSurroundings> = {
  section,
  check(reader, { entries, values }, call) {
    const declared = entries.get('server')
    const server = declared && reader.text(declared)
    if (server !== undefined) values['server'] = server
    if (declared && server === call.to)
      reader.report(declared, `${quote(call.to)} cannot hold the cache of its own responses. Name another service.`)
    for (const [key, fallback] of Object.entries(lookupDefaults)) {
      const entry = entries.get(key)
      if (declared) values[key] ??= fallback
      else if (entry) reader.report(entry, `${quote(key)} applies to the lookups of a cache server. Add “server”.`)
    }
  },
  warnings: ({ cache }) => [
    cache!.keys === 1 && cache!.skew > 0 && ['cache.skew', '“skew” has no effect: the cache has only one key.'],
  ],
}
