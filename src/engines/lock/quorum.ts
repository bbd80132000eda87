import type { Millis } from '../../base/units.ts'
import { type LockConfig, redisLock } from './service.ts'

/** Settings for Redlock, which acquires a lock on a majority of independent nodes. */
export interface RedlockConfig {
  readonly nodes: number
  /** The clock drift allowance as a fraction of the TTL, usually 0.01. */
  readonly clockDriftShare: number
  /** An additional allowance for the precision of Redis expiry, usually 2 ms. */
  readonly clockDriftMargin: Millis
}

/** The defaults of the Redlock reference clients. */
export const redlock: RedlockConfig = { nodes: 5, clockDriftShare: 0.01, clockDriftMargin: 2 }

/** A Redlock node is a standalone Redis. It issues no fencing tokens because nodes share no counter. */
export const redlockNode: LockConfig = { ...redisLock, tokens: 'none' }

/** The smallest number of nodes that is more than half. */
export const majority = (nodes: number): number => Math.floor(nodes / 2) + 1

/** The time subtracted from the TTL to allow for clock drift. */
export const driftAllowance = (config: RedlockConfig, ttl: Millis): Millis =>
  ttl * config.clockDriftShare + config.clockDriftMargin

/** The remaining validity of a lock: TTL − elapsed − drift allowance. */
export const remainingValidity = (config: RedlockConfig, ttl: Millis, elapsed: Millis): Millis =>
  ttl - elapsed - driftAllowance(config, ttl)

/** A client's record of one acquire or extend request sent to all Redlock nodes. */
export interface RedlockRound {
  readonly ttl: Millis
  /** The client's local time just before it sent the first request. */
  readonly startedAt: Millis
  /** The response of each node: 0 pending, 1 granted, 2 denied or timed out. */
  readonly responses: Uint8Array
  granted: number
  denied: number
  /** Final once it is no longer `open`. Later responses are ignored. */
  status: 'open' | 'won' | 'lost'
  /** When the round was won or lost. This and `validUntil` use the client's clock. */
  decidedAt: Millis
  validUntil: Millis
}

/** Starts a round at the client's local time `now`. */
export const startRound = (config: RedlockConfig, ttl: Millis, now: Millis): RedlockRound => ({
  ttl,
  startedAt: now,
  responses: new Uint8Array(config.nodes),
  granted: 0,
  denied: 0,
  status: 'open',
  decidedAt: now,
  validUntil: now,
})

/**
 * Records a node's response, ignoring duplicates. The round is won when a majority has granted the lock with validity
 * remaining, and lost once that is impossible.
 */
export function recordResponse(
  round: RedlockRound,
  config: RedlockConfig,
  node: number,
  granted: boolean,
  now: Millis,
): RedlockRound['status'] {
  if (round.responses[node] !== 0 || round.status !== 'open') return round.status
  round.responses[node] = granted ? 1 : 2
  if (granted) round.granted += 1
  else round.denied += 1
  const needed = majority(config.nodes)
  const left = remainingValidity(config, round.ttl, now - round.startedAt)
  if (round.granted >= needed) decide(round, left > 0, now, round.startedAt + remainingValidity(config, round.ttl, 0))
  else if (round.denied > config.nodes - needed) decide(round, false, now, now)
  return round.status
}

/** Fails a round that is still open when the client times out. */
export function timeOutRound(round: RedlockRound, now: Millis): RedlockRound['status'] {
  if (round.status === 'open') decide(round, false, now, now)
  return round.status
}

function decide(round: RedlockRound, won: boolean, now: Millis, validUntil: Millis): void {
  round.status = won ? 'won' : 'lost'
  round.decidedAt = now
  round.validUntil = won ? validUntil : now
}
