import { sum } from '../../base/math.ts'
import type { Millis } from '../../base/units.ts'
import { type Peer, penalizePeer } from '../balance.ts'
import { type Breaker, createBreaker } from '../circuit-breaker/breaker.ts'
import { admitCall, hasWaitExpired, recordCallResult } from '../circuit-breaker/call.ts'
import { createBreakerConfig } from '../circuit-breaker/configuration.ts'
import type { BreakerConfig } from '../circuit-breaker/policy.ts'
import { hasFreePermit, isHalfOpen, reconfigureBreaker } from '../circuit-breaker/probing.ts'
import { neutralBreakerSettings } from '../circuit-breaker/profile.ts'
import {
  createOutlierDetector,
  type OutlierConfig,
  type OutlierDetector,
  outlierDefaults,
  recordHostResponse,
  sweepEjections,
} from '../health/outlier.ts'
import {
  createPeerFailures,
  hasSentTrialRequest,
  isPeerUnavailable,
  type PeerFailures,
  type PeerFailuresConfig,
  recordPeerRequest,
  recordPeerResult,
} from '../health/peer-failures.ts'
import { isInPanic } from '../health/rotation.ts'
import type { BackendEdge, BackendState } from './machine.ts'
import { type AttemptFailure, retryableFailures } from './retry.ts'

/** Passive health checking: per-backend circuit breakers, Envoy outlier detection, or NGINX `max_fails`. */
export interface PassiveHealthConfig
  extends PeerFailuresConfig,
    Pick<BreakerConfig, 'openWait' | 'openWaitLongest' | 'probesToClose'>,
    Pick<OutlierConfig, 'errorsInRow' | 'baseEjection' | 'alwaysOne'> {
  /** Maximum fraction of backends ejected at once. */
  readonly mostEjected: number
  readonly guard: 'none' | 'breaker' | 'outlier' | 'nginx'
  readonly backends: number
  /**
   * Whether an NGINX upstream also lists a `down` server, so that NGINX does not treat it as a single-server upstream.
   */
  readonly spareServer?: boolean
  /** Panic threshold: ejections are ignored when the fraction of available backends is below this value. */
  readonly panic: number
}

/** Passive health check state for a backend pool. Recreate it when the type of check changes. */
export interface PassiveHealth {
  breakerRules: BreakerConfig
  outlierRules: OutlierConfig
  readonly breakers: readonly Breaker[]
  readonly outliers: OutlierDetector
  readonly counters: readonly PeerFailures[]
  sweptAt: Millis
}

function rulesOf(config: PassiveHealthConfig) {
  const { errorsInRow, baseEjection, mostEjected: maxEjectionRatio, alwaysOne } = config
  const numbers = { ...neutralBreakerSettings, ...config, failuresToOpen: errorsInRow, openWaitGrowth: 2 }
  // Envoy's default for max_ejection_time is the larger of 300 s and base_ejection_time.
  const maxEjectionTime = Math.max(outlierDefaults.maxEjectionTime, baseEjection)
  return {
    breakerRules: createBreakerConfig('setpoint', numbers, { trip: 'consecutive' }),
    outlierRules: { ...outlierDefaults, errorsInRow, baseEjection, maxEjectionTime, maxEjectionRatio, alwaysOne },
  }
}

/** Creates health check state with every backend available. */
export function createPassiveHealth(config: PassiveHealthConfig, now: Millis): PassiveHealth {
  const { breakerRules, outlierRules } = rulesOf(config)
  return {
    breakerRules,
    outlierRules,
    breakers: Array.from({ length: config.backends }, () => createBreaker(breakerRules, now)),
    outliers: createOutlierDetector(config.backends),
    counters: Array.from({ length: config.backends }, createPeerFailures),
    sweptAt: now,
  }
}

/** Returns the state for a pool that has grown or shrunk at its end. New backends are available. */
export function resizePassiveHealth(health: PassiveHealth, config: PassiveHealthConfig, now: Millis): PassiveHealth {
  const fresh = createPassiveHealth(config, now)
  const { errors, ejected, multiplier, since, ...totals } = health.outliers
  for (const column of ['errors', 'ejected', 'multiplier', 'since'] as const)
    fresh.outliers[column].set(health.outliers[column].subarray(0, config.backends))
  return {
    ...health,
    breakers: fresh.breakers.map((breaker, index) => health.breakers[index] ?? breaker),
    counters: fresh.counters.map((counter, index) => health.counters[index] ?? counter),
    outliers: { ...fresh.outliers, ...totals, active: sum([...fresh.outliers.ejected]) },
  }
}

/** Applies new settings for the same type of check and preserves its counters. */
export function reconfigurePassiveHealth(health: PassiveHealth, config: PassiveHealthConfig, now: Millis): void {
  Object.assign(health, rulesOf(config))
  for (const breaker of health.breakers) reconfigureBreaker(breaker, health.breakerRules, now)
}

/**
 * Runs the outlier detection sweep, which ends expired ejections, if its interval has elapsed. Call this periodically.
 */
export function sweepPassiveHealth(health: PassiveHealth, now: Millis): void {
  if (now - health.sweptAt < health.outlierRules.interval) return
  health.sweptAt = now
  sweepEjections(health.outliers, health.outlierRules, now)
}

/** Returns a backend's current state according to the configured health check. */
export function getBackendState(
  health: PassiveHealth,
  config: PassiveHealthConfig,
  backend: number,
  now: Millis,
): BackendState {
  switch (config.guard) {
    case 'none':
      return 'used'
    case 'breaker': {
      const breaker = health.breakers[backend]!
      if (breaker.state === 'closed.monitoring') return 'used'
      return isHalfOpen(breaker) || hasWaitExpired(breaker, health.breakerRules, now) ? 'onTrial' : 'passedOver'
    }
    case 'outlier':
      if (health.outliers.ejected[backend] === 0) return 'used'
      return isInPanic(config.backends - health.outliers.active, config.backends, config.panic)
        ? 'usedAnyway'
        : 'passedOver'
    case 'nginx': {
      const counter = health.counters[backend]!
      if (counter.fails < config.maxFails) return 'used'
      return hasSentTrialRequest(counter) || !isPeerUnavailable(counter, config, now) ? 'onTrial' : 'passedOver'
    }
  }
}

/** Returns the next transition on the path between two different states. */
export function nextBackendTransition(from: BackendState, to: BackendState): BackendEdge {
  if (from === 'used') return 'barred'
  if (from === 'usedAnyway') return 'calms'
  if (from === 'onTrial') return to === 'used' ? 'recovers' : 'failsTrial'
  if (to === 'used') return 'returns'
  return to === 'onTrial' ? 'trial' : 'panics'
}

/** Whether an attempt may be sent to a backend. Only one probe is allowed at a time. */
export function canRouteTo(health: PassiveHealth, config: PassiveHealthConfig, backend: number, now: Millis): boolean {
  const state = getBackendState(health, config, backend, now)
  if (state !== 'onTrial') return state !== 'passedOver'
  if (config.guard === 'nginx') return !isPeerUnavailable(health.counters[backend]!, config, now)
  const breaker = health.breakers[backend]!
  return !isHalfOpen(breaker) || hasFreePermit(breaker, health.breakerRules)
}

/** Records the start of an attempt that `canRouteTo` allowed. Returns the generation to pass to `endAttempt`. */
export function beginAttempt(health: PassiveHealth, config: PassiveHealthConfig, backend: number, now: Millis): number {
  const breaker = health.breakers[backend]!
  if (config.guard === 'breaker') admitCall(breaker, health.breakerRules, now)
  if (config.guard === 'nginx') recordPeerRequest(health.counters[backend]!, config, now)
  return breaker.generation
}

/**
 * Records an attempt's result; `failure` is undefined on success. `retryable` is whether the request may go on to
 * another backend. Up to 1.31.11, NGINX counts a 5xx response only in that case (`ngx_http_upstream_test_next`). It
 * counts no failures in a single-server upstream.
 */
export function endAttempt(
  health: PassiveHealth,
  config: PassiveHealthConfig,
  peer: Peer,
  generation: number,
  failure: AttemptFailure | undefined,
  retryable: boolean,
  now: Millis,
): void {
  if (config.guard === 'breaker') {
    recordCallResult(
      health.breakers[peer.index]!,
      health.breakerRules,
      generation,
      failure ? 'failure' : 'success',
      0,
      now,
    )
  } else if (config.guard === 'outlier') {
    recordHostResponse(health.outliers, health.outlierRules, peer.index, !failure, now)
  } else if (config.guard === 'nginx' && (config.backends > 1 || config.spareServer)) {
    const failed = failure !== undefined && (retryableFailures.noAnswer.includes(failure) || retryable)
    recordPeerResult(health.counters[peer.index]!, failed, now)
    if (failed) penalizePeer(peer, config.maxFails)
  }
}
