import { tryAcquire } from './algorithm.ts'
import type { RateLimitDecision } from './decision.ts'
import { getOrCreateState, type KeyedStore } from './keyed-store.ts'
import { algorithmOf, type LimiterConfig, type LimiterState } from './limiter.ts'

/** Checks a request for `key` and consumes quota if it is allowed. A new key starts with its full quota. */
export function tryAcquireForKey<Config extends LimiterConfig>(
  config: Config,
  keyed: KeyedStore<LimiterState<Config>>,
  key: number,
  now: number,
  cost: number,
  decision: RateLimitDecision,
): void {
  const algorithm = algorithmOf(config)
  tryAcquire(algorithm, config, getOrCreateState(algorithm, config, keyed, key, now), now, cost, decision)
}

/** Applies a config change at `now` to every stored key. Does nothing if the configs are equal. */
export function reconfigureKeys<Config extends LimiterConfig>(
  from: Config,
  to: Config,
  keyed: KeyedStore<LimiterState<Config>>,
  now: number,
): void {
  const names = Object.keys(to) as (keyof Config)[]
  if (names.every((name) => from[name] === to[name])) return
  const algorithm = algorithmOf(from)
  for (const state of keyed.states) algorithm.reconfigure(from, to, state, now)
}
