import { sum } from '../../../base/math.ts'
import { formatDuration, formatQuantity, type Millis } from '../../../base/units.ts'
import type { View } from '../../../contract/lab.ts'
import { limitsInPhase } from '../../../engines/gateway/limits.ts'
import type { Tone } from '../../../machine/part.ts'
import { deepCopy } from '../../../sim/copy.ts'
import { countInLastSecond, type GatewayWorld, pooledBackends, recentErrorRate, recentRate } from '../model/world.ts'
import { backendNumbers, type GatewayParams, type params } from '../params/index.ts'
import { countCrashedBackends, trafficShares } from '../probes.ts'
import { readGatewayFlows } from './flows.ts'

/** Rows for single backends when the pool has more than twelve. Faulty backends are listed even beyond this. */
const LISTED_IN_LARGE_POOL = 5

/** Returns the indices of the backends that have their own row. */
function listedBackends(world: GatewayWorld): readonly number[] {
  const isSmall = world.poolSize <= backendNumbers.length
  return pooledBackends(world).flatMap(({ condition }, index) =>
    isSmall || index < LISTED_IN_LARGE_POOL || condition !== 'healthy' ? [index] : [],
  )
}

/** Queued attempts per worker from which a backend is drawn as overloaded. */
const OVERLOADED_FROM = 4
/** A share of connection errors that leaves a backend healthy. Marking every backend would hide the faulty ones. */
const BACKGROUND_ERRORS = 0.01

/** Returns the status of a backend: its fault, or else its overload, connection errors or service time. */
function describeBackend(world: GatewayWorld, index: number, values: GatewayParams, now: Millis): [Tone, string] {
  const { condition, crashedUntil } = world.backends[index]!
  const { flaky, serviceTime, slowFactor, workers } = values
  if (now < crashedUntil) return ['failed', 'crashed']
  if (condition === 'slow') return ['caution', `slow: ${formatDuration(serviceTime * slowFactor)}`]
  if (condition !== 'healthy')
    return ['failed', { fails: 'fails in 2 ms', silent: 'hangs', refuses: 'refuses' }[condition]]
  if (world.requests.services.waiting[index]! > OVERLOADED_FROM * workers) return ['caution', 'overloaded']
  return flaky > BACKGROUND_ERRORS
    ? ['caution', `${formatQuantity(flaky, 'share')} errors`]
    : ['fine', formatDuration(serviceTime)]
}

/** Names the abusive clients that are sending, if any. */
function nameFlood({ accountsRate, forgedRate, noisyRate }: GatewayParams): string | undefined {
  const names = [noisyRate && 'Noisy user', forgedRate && 'Forged tokens', accountsRate && '40 accounts']
  const active = names.filter((name) => name !== 0)
  return active.length > 1 ? 'Abusive clients' : active[0]
}

/** Returns the rates and outcomes of the ordinary users and of the abusive clients. */
function readClients(world: GatewayWorld, values: GatewayParams, floodRejected: number) {
  const floodForwarded = recentRate(world, ({ abusiveForwarded }) => abusiveForwarded)
  return {
    users: {
      rate: Math.max(0, recentRate(world, ({ arrived }) => arrived) - floodRejected - floodForwarded),
      failed: world.counts.failed,
      /** Responses that took over 250 ms, while a slow backend can explain them. */
      slow: pooledBackends(world).some(({ condition }) => condition === 'slow') ? world.counts.slow : 0,
      errorRate: recentErrorRate(world),
      slowRate: countInLastSecond(world, ({ slow }) => slow) / countInLastSecond(world, ({ legitimate }) => legitimate),
    },
    flood: {
      name: nameFlood(values),
      rate: floodRejected + floodForwarded,
      rejected: floodRejected,
      forwarded: floodForwarded,
    },
  }
}

/** Builds the data for the request path view. Rates are per second. */
export function readRequestPath(world: GatewayWorld, values: GatewayParams, now: Millis) {
  const { busy, waiting } = world.requests.services
  const flows = readGatewayFlows(world)
  const gates = [
    ...limitsInPhase(values, 'before'),
    'token',
    'scope',
    ...limitsInPhase(values, 'after'),
    'balancer',
  ] as const
  const all = trafficShares(world)
  // Round the cumulative sums so that the percentages add up to 100.
  const upTo = (end: number) => Math.round(100 * sum(listed.slice(0, end).map((index) => all[index]!))) || 0
  const stages = gates.map((gate) => ({
    gate,
    events: flows.reaching(gate),
    refused: recentRate(world, ({ stopped }) => stopped[gate]),
    refusedFlood: recentRate(world, ({ abusiveStopped }) => abusiveStopped[gate]),
  }))
  const backends = pooledBackends(world)
  const listed = listedBackends(world)
  const rest = backends.filter((_, index) => !listed.includes(index))
  return {
    now,
    ...readClients(world, values, sum(stages.map(({ refusedFlood }) => refusedFlood))),
    crashed: countCrashedBackends(world, now),
    retries: recentRate(world, ({ attempts, firstAttempts }) => attempts - firstAttempts),
    forwarded: recentRate(world, ({ firstAttempts }) => firstAttempts),
    gates: stages,
    backends: listed.map((index, row) => {
      const { state } = backends[index]!
      const [tone, status] = describeBackend(world, index, values, now)
      return {
        index,
        state,
        tone,
        status,
        ...flows.atBackend(index),
        // The last second can include attempts from before an ejection.
        percent: state === 'passedOver' ? 0 : upTo(row + 1) - upTo(row),
        busy: busy[index]!,
        connections: values.longLived ? world.connectionPeers[index]!.inFlight : undefined,
        queued: waiting[index]!,
      }
    }),
    /** The backends that share one row. */
    rest: {
      count: rest.length,
      down: rest.filter(({ crashedUntil, state }) => now < crashedUntil || state !== 'used').length,
      percent: Number.isNaN(all[0]) ? 0 : 100 - upTo(listed.length),
    },
    responses: flows.responses,
    sample: deepCopy(world.sample.slice(0, 1)),
  }
}

export type RequestPathData = ReturnType<typeof readRequestPath>

/** The custom views that `View.tsx` renders. */
export const views: readonly View<typeof params, GatewayWorld>[] = [
  { key: 'way', tab: 'Request path', read: readRequestPath, first: true },
  { key: 'requests', tab: 'Recent requests', read: ({ recent }) => deepCopy(recent), first: true },
]
