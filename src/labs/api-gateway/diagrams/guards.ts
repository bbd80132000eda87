import type { Millis } from '../../../base/units.ts'
import { countGuard, formatCountdown, type Guards, nearestGuards, timerGuard } from '../../../contract/guard.ts'
import { canEject, ejectionTime } from '../../../engines/health/outlier.ts'
import { peerAvailableAt } from '../../../engines/health/peer-failures.ts'
import { type GatewayWorld, pooledBackends } from '../model/world.ts'
import type { GatewayParams } from '../params/index.ts'

type BackendGuards = (world: GatewayWorld, backend: number, params: GatewayParams, now: Millis) => Guards

/** The gateway notices an expired timeout when it next looks at its pool. */
const UNNOTICED = 'on next call'

const byHealthCheck: Readonly<Record<GatewayParams['guard'], BackendGuards>> = {
  none: () => ({}),
  breaker({ backends, health: { breakerRules, breakers } }, backend, _, now) {
    const { consecutive, probesEnded, since, wait } = breakers[backend]!
    const state = backends[backend]?.state
    if (state === 'used') return { barred: countGuard(consecutive, breakerRules.failuresToOpen, 'on next failure') }
    if (state === 'onTrial') return { recovers: countGuard(probesEnded, breakerRules.probesToClose) }
    return { trial: timerGuard(since, since + wait, now, UNNOTICED) }
  },
  outlier({ health: { outlierRules, outliers, sweptAt } }, backend, _, now) {
    if (outliers.ejected[backend] === 0) {
      const errors = outliers.errors[backend] ?? 0
      const guard = countGuard(errors, outlierRules.errorsInRow, 'on next failure')
      // At the limit, the count restarts as soon as it is full, so the obstacle is named from the first error.
      return { barred: errors > 0 && !canEject(outliers, outlierRules) ? { ...guard, text: 'ejection limit' } : guard }
    }
    const since = outliers.since[backend] ?? 0
    const sweep = `sweep in ${formatCountdown(sweptAt + outlierRules.interval - now)}`
    return { returns: timerGuard(since, since + ejectionTime(outliers, outlierRules, backend), now, sweep) }
  },
  nginx({ backends, health }, backend, params, now) {
    const peer = health.counters[backend]!
    const state = backends[backend]?.state
    if (state === 'used') return { barred: countGuard(peer.fails, params.maxFails) }
    if (state === 'onTrial') return { recovers: countGuard(0, 1) }
    return { trial: timerGuard(peer.checked, peerAvailableAt(peer, params), now, UNNOTICED) }
  },
}

/** The counts and timers of the backends' passive health checks. */
export const backendGuards = (world: GatewayWorld, params: GatewayParams, now: Millis): Guards =>
  nearestGuards(pooledBackends(world).map((_, backend) => byHealthCheck[params.guard](world, backend, params, now)))
