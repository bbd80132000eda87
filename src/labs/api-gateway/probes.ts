import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, timeUntil, usageCounter, withScope } from '../../contract/declare.ts'
import { fastFailureTrafficBound } from '../../engines/balance.ts'
import { requestProbes } from '../../kits/requests/probes.ts'
import { countInLastSecond, type GatewayWorld, pooledBackends, recentErrorRate } from './model/world.ts'
import type { params } from './params/index.ts'

/** Returns each backend's fraction of the attempts in the last second, or NaN if there were none. */
export const trafficShares = (world: GatewayWorld): number[] =>
  world.peers
    .slice(0, world.poolSize)
    .map(
      ({ index }) =>
        countInLastSecond(world, ({ sent }) => sent[index]!) / countInLastSecond(world, ({ attempts }) => attempts),
    )

/** Counts the backends that have no long-lived connection and got none of the last second's attempts. */
export const countUnconnectedBackends = (world: GatewayWorld): number =>
  trafficShares(world).filter((share, index) => share === 0 && world.connectionPeers[index]!.inFlight === 0).length

/** Counts the backends that a poison request has crashed and that have not restarted yet. */
export const countCrashedBackends = (world: GatewayWorld, now: Millis): number =>
  pooledBackends(world).filter(({ crashedUntil }) => now < crashedUntil).length

const inFlight = ({ peers, poolSize }: GatewayWorld): number[] => peers.slice(0, poolSize).map((peer) => peer.inFlight)
const { offered, answered, p50, p95, p99 } = requestProbes

/** Measurements for charts and goals. Latencies cover successful legitimate requests only. */
export const probes = {
  offered,
  answered,
  p50: withScope({ wholeRun: 'slowShare', omits: 'hurt', percentile: { rank: 0.5, of: 'legitimateOk' } }, p50),
  p95: withScope({ wholeRun: 'slowShare', omits: 'hurt', percentile: { rank: 0.95, of: 'legitimateOk' } }, p95),
  p99: withScope({ wholeRun: 'slowShare', omits: 'hurt', percentile: { rank: 0.99, of: 'legitimateOk' } }, p99),
  denied: counter('401 and 403', 'requests', ({ counts }) => counts.responses.denied),
  limited: counter('Rate limited', 'requests', ({ counts }) => counts.responses.limited),
  failed: withScope(
    { omits: 'limited', combined: 'hurt' },
    counter('5xx', 'requests', ({ counts }) => counts.responses.failed),
  ),
  hurt: counter('Failed legitimate requests', 'requests', ({ counts }) => counts.failed),
  legitimateOk: usageCounter(
    'Successful legitimate requests',
    'requests',
    ({ counts }) => counts.legitimate - counts.failed,
  ),
  hurtNow: withScope({ wholeRun: 'hurtShare' }, gauge('Error rate in the last second', 'share', recentErrorRate)),
  hurtShare: runStatistic(
    'Error rate of legitimate requests',
    'share',
    ({ counts }) => counts.failed / counts.legitimate,
  ),
  slowShare: runStatistic('Legitimate requests over 250 ms', 'share', ({ counts }) => counts.slow / counts.legitimate),
  recovery: timeUntil(
    'Length of the last incident',
    ({ incident }) => incident.lasted,
    ({ incident }) => incident.open,
  ),
  cost: runStatistic('Attempts per request', '', ({ counts }) => counts.attempts / counts.firstAttempts),
  costNow: withScope(
    { wholeRun: 'cost' },
    gauge('Attempts per request in the last second', '', (world) => {
      return (
        countInLastSecond(world, ({ attempts }) => attempts) /
        (countInLastSecond(world, ({ firstAttempts }) => firstAttempts) || NaN)
      )
    }),
  ),
  watchedShare: gauge('Traffic to the backend under test', 'share', (world) => trafficShares(world)[world.watched]!),
  mostShare: gauge('Maximum traffic share per backend', 'share', (world) => Math.max(...trafficShares(world))),
  leastShare: gauge('Minimum traffic share per backend', 'share', (world) => Math.min(...trafficShares(world))),
  shareBound: gauge('Traffic bound for a fast-failing backend', 'share', (_, values) =>
    fastFailureTrafficBound(values, values.backends),
  ),
  watchedInFlight: gauge('In flight at the backend under test', 'requests', (world) => inFlight(world)[world.watched]!),
  mostInFlight: gauge('Maximum in flight per backend', 'requests', (world) => Math.max(...inFlight(world))),
  leastInFlight: gauge('Minimum in flight per backend', 'requests', (world) => Math.min(...inFlight(world))),
  usable: gauge(
    'Available backends',
    '',
    (world) => pooledBackends(world).filter(({ state }) => state === 'used').length,
  ),
  crashed: gauge('Crashed backends', '', (world, _, now) => countCrashedBackends(world, now)),
  idleBackends: gauge('Backends without connections or traffic', '', (world, { longLived }) =>
    longLived ? countUnconnectedBackends(world) : NaN,
  ),
  checkWait: gauge('Token check queueing delay', 'ms', ({ verifier }, _, now) => Math.max(0, verifier.freeAt - now)),
} satisfies Readonly<Record<string, Probe<typeof params, GatewayWorld>>>
