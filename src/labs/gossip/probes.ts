import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runTotal, timeUntil, usageCounter, usageTotal, withScope } from '../../contract/declare.ts'
import { percentile } from '../../kits/latencies.ts'
import { replicaProbes } from '../../kits/replicas/observability.ts'
import { agreementRatio } from './model/detection-stats.ts'
import { type GossipWorld, NEVER, type RumorTotals } from './model/world.ts'
import type { GossipParams, params } from './params/index.ts'

/** Sliding window for the detection time percentiles. */
const DETECTION_WINDOW: Millis = 60_000

const total = (name: keyof RumorTotals, label: string) =>
  counter<typeof params, GossipWorld>(label, 'messages', ({ totals }) => totals[name])

const isDetectionPending = ({ stats }: GossipWorld): boolean => stats.unknown.length > 0

/** A percentile of the detections so far, which omits the slowest observers until they have all detected a failure. */
const detection = (share: number, label: string) =>
  withScope(
    { covers: 'now' },
    timeUntil<typeof params, GossipWorld>(
      label,
      ({ stats }, _, now) => percentile(stats.detections, share, now, DETECTION_WINDOW),
      isDetectionPending,
    ),
  )

/** Returns the maximum detection time, including the time elapsed so far for undetected failures. */
function maxDetectionTime(known: Millis, pending: readonly number[], { stats }: GossipWorld, now: Millis): Millis {
  let max = known
  for (const member of pending) max = Math.max(max, now - (stats.downAt[member] as number))
  return max < 0 ? NaN : max
}

/** Returns the predicted informed fraction, allowing for message latency within the round. */
function expected(
  { prediction, round }: GossipWorld,
  { clocks, latency, roundPeriod }: GossipParams,
  now: Millis,
): number {
  if (!prediction.valid) return NaN
  const after = 1 - prediction.susceptible
  if (clocks === 'together') return now >= round.at + latency ? after : prediction.before
  const share = Math.min(1, (now - round.at) / roundPeriod)
  return prediction.before + (after - prediction.before) * share
}

/**
 * Counts the members in `state` in the observer's view, or as the user's class last reported them. NaN if failure
 * detection is off.
 */
function countInState({ designed = {}, designSlot, detector, stats }: GossipWorld, state: number): number {
  if (designSlot?.code) return Object.values(designed).filter(({ answer }) => answer === state).length
  return detector === 'off' ? NaN : (stats.stateCounts[state] as number)
}

const countMembershipMessages = ({ heartbeats, swim }: GossipWorld): number => {
  let sum = heartbeats?.sent ?? 0
  for (let kind = 0; swim && kind < swim.sent.length; kind += 1) sum += swim.sent[kind] as number
  return sum
}

/** Measurements used by charts, metrics and challenges. */
export const probes = {
  informed: withScope(
    { covers: 'latest' },
    gauge('Percentage of nodes informed', 'share', ({ number, replicas: { up }, rumor }) =>
      number > 0 && up > 0 ? rumor.informed / up : NaN,
    ),
  ),
  missed: withScope(
    { covers: 'latest' },
    gauge('Uninformed nodes', 'nodes', ({ number, replicas: { up }, rumor }) =>
      number > 0 ? up - rumor.informed : NaN,
    ),
  ),
  expected: withScope({ covers: 'latest' }, gauge('Predicted percentage informed', 'share', expected)),
  news: withScope({ covers: 'usage' }, total('news', 'First deliveries')),
  known: withScope({ covers: 'usage' }, total('known', 'Duplicate deliveries')),
  lost: total('lost', 'Lost rumor messages'),
  messagesPerNode: withScope(
    { covers: 'latest' },
    gauge('Messages per node for this rumor', 'messages', ({ messages, replicas: { up } }) =>
      up > 0 ? messages / up : NaN,
    ),
  ),
  round: usageTotal('Round', '', ({ round }) => round.number),
  timeToAll: timeUntil(
    'Convergence time',
    ({ began, complete }) => (complete === NEVER ? NaN : complete - began),
    ({ number, complete }) => number > 0 && complete === NEVER,
  ),
  rumorTraffic: usageCounter(
    'Rumor messages per node',
    'messages',
    ({ totals: { transmissions, pulls, replies, comparisons } }, { nodes }) =>
      (transmissions + pulls + replies + comparisons) / nodes,
  ),
  memberTraffic: usageCounter(
    'Membership messages per node',
    'messages',
    (world, { nodes }) => countMembershipMessages(world) / nodes,
  ),
  agreement: gauge('Membership agreement', 'share', ({ swim, stats }) => (swim ? agreementRatio(stats, swim) : NaN)),
  suspected: withScope(
    { wholeRun: 'falseSuspicions' },
    gauge('Suspect members in the observer’s view', 'nodes', (world) => countInState(world, 1)),
  ),
  dead: withScope(
    { wholeRun: 'falseDeaths' },
    gauge('Dead members in the observer’s view', 'nodes', (world) => countInState(world, 2)),
  ),
  down: replicaProbes.down,
  detected50: detection(0.5, 'p50'),
  detected95: detection(0.95, 'p95'),
  detected99: detection(0.99, 'p99'),
  firstKnew: withScope(
    { covers: 'run' },
    timeUntil(
      'Maximum time to first detection',
      (world, _, now) => maxDetectionTime(world.stats.maxFirstDetection, world.stats.undetected, world, now),
      ({ stats }) => stats.undetected.length > 0,
    ),
  ),
  allKnew: withScope(
    { covers: 'run' },
    timeUntil(
      'Maximum time to detection by all nodes',
      (world, _, now) => maxDetectionTime(world.stats.maxFullDetection, world.stats.unknown, world, now),
      isDetectionPending,
    ),
  ),
  falseSuspicions: runTotal('False suspicions', '', ({ stats }) => stats.falseSuspicions),
  falseDeaths: runTotal('Running nodes wrongly declared dead', '', ({ stats }) => stats.falseDeaths),
  endedRumors: usageCounter('Rumors that converged or stopped', '', ({ outcomeCount }) => outcomeCount),
  lastTimeToAll: gauge(
    'Latest convergence time',
    'ms',
    ({ outcomes }) => outcomes.findLast(({ missed }) => missed === 0)?.age ?? NaN,
  ),
  medianTimeToAll: gauge('Median convergence time without loss', 'ms', ({ medianTime }) => medianTime),
  lastMissed: gauge('Nodes that the latest rumor missed', 'nodes', ({ outcomes }) => outcomes.at(-1)?.missed ?? NaN),
} as const satisfies Readonly<Record<string, Probe<typeof params, GossipWorld>>>
