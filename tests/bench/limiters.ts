import { tryAcquire } from '../../src/engines/rate-limit/algorithm.ts'
import { createDecision, type RateLimitDecision } from '../../src/engines/rate-limit/decision.ts'
import {
  atomicWindow,
  createRoundTrip,
  createSharedStore,
  type DistributedConfig,
  decideFromResponse,
  runFirstRoundTrip,
  runFollowUp,
} from '../../src/engines/rate-limit/distributed.ts'
import { createHybridConfig } from '../../src/engines/rate-limit/hybrid.ts'
import { createKeyedStore } from '../../src/engines/rate-limit/keyed-store.ts'
import type { LimiterConfig, LimiterState } from '../../src/engines/rate-limit/limiter.ts'
import { tryAcquireForKey } from '../../src/engines/rate-limit/per-key.ts'
import { createTiers, decideByTiers, type TiersConfig } from '../../src/engines/rate-limit/tiers.ts'
import { type TokenBucket, tokenBucket } from '../../src/engines/rate-limit/token-bucket.ts'
import { namedStreams, seededStreams } from '../../src/sim/random.ts'
import { createMultiTierConfig } from '../engines/rate-limit/shortcuts.ts'
import { type Extent, type Measure, perUnit } from './model.ts'

/** Requests allowed per key and window. The rate, 1/512 per millisecond, is exact in binary. */
export const LIMIT = 125
export const WINDOW = 64_000
const RATE = LIMIT / WINDOW

/** Key counts in measurement order, so that the single-key case runs only warmed-up code. */
export const KEYS = [100, 1] as const

/** Arrivals at twice the limit, in whole milliseconds so that rounding cannot affect decisions. */
export interface Arrivals {
  readonly keys: Int32Array
  readonly times: Float64Array
}

/** Decides one request; true when it passes. */
export type Decide = (key: number, now: number) => boolean

/** The arrivals for as many keys as the size says, spread evenly over them; the warm ones first. */
export function arrivals({ size, warm, events }: Extent): Arrivals {
  const { gaps, who } = namedStreams(seededStreams(1, ['gaps', 'who']), ['gaps', 'who'])
  const keys = new Int32Array(warm + events)
  const times = new Float64Array(warm + events)
  const mean = 1 / (2 * RATE * size)
  let now = 0
  for (let i = 0; i < times.length; i += 1) {
    now += gaps.exponential(mean)
    times[i] = Math.floor(now)
    keys[i] = who.below(size)
  }
  return { keys, times }
}

const kinds = {
  tokenBucket: { kind: 'tokenBucket', rate: RATE, capacity: LIMIT },
  slidingLog: { kind: 'slidingLog', limit: LIMIT, window: WINDOW, edge: 'halfOpen' },
  slidingCounter: { kind: 'slidingCounter', limit: LIMIT, window: WINDOW, passes: 'fits' },
  fixedWindow: { kind: 'fixedWindow', limit: LIMIT, window: WINDOW, starts: 'firstRequest' },
  clockWindow: { kind: 'fixedWindow', limit: LIMIT, window: WINDOW, starts: 'clock' },
  leakyQueue: { kind: 'leakyQueue', rate: RATE, capacity: LIMIT - 1 },
  leakyMeter: { kind: 'leakyMeter', rate: RATE, capacity: LIMIT },
  gcra: { kind: 'gcra', rate: RATE, burst: LIMIT - 1 },
} as const satisfies Readonly<Record<string, LimiterConfig>>

function perKey<Config extends LimiterConfig>(config: Config): Decide {
  const keyed = createKeyedStore<LimiterState<Config>>()
  const decision = createDecision()
  return (key, now) => {
    tryAcquireForKey(config, keyed, key, now, 1, decision)
    return decision.allowed
  }
}

/** A bucket for each key in an array, without the table of keys. */
function bucketArray(keys: number): Decide {
  const buckets = Array.from({ length: keys }, () => tokenBucket.create(kinds.tokenBucket, 0))
  const decision = createDecision()
  return (key, now) => {
    tryAcquire(tokenBucket, kinds.tokenBucket, buckets[key] as TokenBucket, now, 1, decision)
    return decision.allowed
  }
}

/** A minimal token bucket with a boolean result, constant settings and no handling of clock steps. */
function bareBucket(keys: number): Decide {
  const tokens = new Float64Array(keys).fill(LIMIT)
  const last = new Float64Array(keys)
  return (key, now) => {
    const refilled = (tokens[key] as number) + (now - (last[key] as number)) * RATE
    const capped = refilled > LIMIT ? LIMIT : refilled
    if (capped < 1) return false
    tokens[key] = capped - 1
    last[key] = now
    return true
  }
}

function byTiers(config: TiersConfig): Decide {
  const tiers = createTiers(config)
  const decision = createDecision()
  return (key, now) => {
    decideByTiers(config, tiers, now, key, key, 1, decision)
    return decision.allowed
  }
}

const threeLimits = createHybridConfig({
  burstRate: RATE,
  burstCapacity: LIMIT,
  userLimit: LIMIT,
  userWindow: WINDOW,
  addressLimit: LIMIT,
  addressWindow: WINDOW,
})

const threeTiers = (keys: number): TiersConfig =>
  createMultiTierConfig({
    user: kinds.tokenBucket,
    address: kinds.slidingCounter,
    global: { ...kinds.tokenBucket, rate: RATE * keys, capacity: LIMIT * keys },
  })

/** The combined cost of a decision on the gateway and the server, without network delay. */
function distributed(config: DistributedConfig): Decide {
  const server = createSharedStore()
  const trip = createRoundTrip()
  const decision: RateLimitDecision = createDecision()
  return (key, now) => {
    runFirstRoundTrip(config, server, key, now, now, 1, trip)
    runFollowUp(config, server, key, now, trip, decideFromResponse(config, trip, decision))
    return decision.allowed
  }
}

/** Factories for each limiter, using its public API, and for the minimal baseline. */
export const limiters = {
  bareBucket,
  bucketArray,
  tokenBucket: () => perKey(kinds.tokenBucket),
  slidingLog: () => perKey(kinds.slidingLog),
  slidingCounter: () => perKey(kinds.slidingCounter),
  fixedWindow: () => perKey(kinds.fixedWindow),
  clockWindow: () => perKey(kinds.clockWindow),
  leakyQueue: () => perKey(kinds.leakyQueue),
  leakyMeter: () => perKey(kinds.leakyMeter),
  gcra: () => perKey(kinds.gcra),
  reservation: () => perKey({ ...kinds.tokenBucket, longestWait: 1 }),
  hybrid: () => byTiers(threeLimits),
  multiTier: (keys) => byTiers(threeTiers(keys)),
  distributed: () => distributed(atomicWindow(LIMIT, WINDOW)),
  twoTrips: () => distributed({ ...atomicWindow(LIMIT, WINDOW), order: 'readThenAdd' }),
} as const satisfies Readonly<Record<string, (keys: number) => Decide>>

export type LimiterName = keyof typeof limiters

/** Measures with each number of keys, one after the other in one process. */
export async function forKeys(
  measure: (extent: Extent) => Measure | Promise<Measure>,
  extent: Extent,
): Promise<readonly Measure[]> {
  const measures: Measure[] = []
  for (const size of KEYS) measures.push(await measure({ ...extent, size }))
  return measures
}

/** Decisions one after the other, of arrivals made beforehand. */
export function measureLimiter(name: LimiterName, extent: Extent): Measure {
  const { keys, times } = arrivals(extent)
  const decide = limiters[name](extent.size)
  let done = 0
  let admitted = 0
  const run = (end: number): void => {
    for (; done < end; done += 1) {
      if (decide(keys[done] as number, times[done] as number)) admitted += 1
    }
  }
  run(extent.warm)
  const nanoseconds = perUnit(
    () => done,
    () => run(times.length),
  )
  return { nanoseconds, clock: times.at(-1) ?? NaN, counts: [admitted] }
}
