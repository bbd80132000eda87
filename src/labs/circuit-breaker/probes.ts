import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, runTotal, withScope } from '../../contract/declare.ts'
import { measureTripProgress } from '../../engines/circuit-breaker/statistics.ts'
import { percentile, runPercentile } from '../../kits/latencies.ts'
import { type BreakerTotals, type BreakerWorld, NEVER } from './model/world.ts'
import type { params } from './params/index.ts'

type BreakerProbe = Probe<typeof params, BreakerWorld>

/** Sliding window for latency percentiles. */
const LATENCY_WINDOW: Millis = 10_000

const counted = (label: string, read: BreakerProbe['read']): BreakerProbe => counter(label, 'calls', read)

const total = (name: keyof BreakerTotals, label: string): BreakerProbe => counted(label, ({ totals }) => totals[name])

const times = (name: keyof BreakerTotals, label: string): BreakerProbe =>
  runTotal(label, '', ({ totals }) => totals[name])

const latency = (share: number, label: string): BreakerProbe =>
  gauge(label, 'ms', ({ requests }, _, now) => percentile(requests.latencies, share, now, LATENCY_WINDOW))

/** Sampling period of all probes. */
export const SAMPLE_INTERVAL: Millis = 100

/**
 * Whether to chart the trip counters: while closed, and for one more sample so that the value that tripped is visible.
 */
const counting = ({ audit, breaker, designSlot }: BreakerWorld, now: Millis): boolean =>
  !designSlot &&
  (audit.state === 'closed' ||
    (audit.state === 'open' && breaker.reopenings === 0 && now - breaker.since < SAMPLE_INTERVAL))

/** Measurements for charts, metrics and challenge goals. */
export const probes = {
  calls: withScope(
    { covers: 'usage' },
    counted('Calls', ({ requests }) => requests.served.offered),
  ),
  answered: withScope(
    { covers: 'usage' },
    counted('Succeeded', ({ requests }) => requests.served.succeeded),
  ),
  failed: withScope({ omits: 'notPermitted', combined: 'unserved' }, total('failed', 'Failed')),
  fallback: total('fallback', 'Fallback'),
  rejected: withScope({ omits: 'fallback', combined: 'notPermitted' }, total('rejected', 'Rejected')),
  retries: total('retries', 'Retries'),
  late: total('late', 'Late responses'),
  probesSent: total('probes', 'Probes'),
  failures: {
    label: 'Failures counted',
    unit: 'calls',
    kind: 'level',
    covers: 'now',
    wholeRun: 'failed',
    read: (world, _, now) =>
      counting(world, now) && world.config.trip !== 'rate'
        ? measureTripProgress(world.breaker, world.config, now).failures
        : NaN,
  },
  failureRate: gauge('Failure rate', 'share', (world, _, now) => {
    if (!counting(world, now) || world.config.trip !== 'rate') return NaN
    const { failures, calls } = measureTripProgress(world.breaker, world.config, now)
    return calls > 0 ? failures / calls : NaN
  }),
  slowRate: gauge('Slow-call rate', 'share', (world, _, now) => {
    if (!counting(world, now) || !world.config.slow) return NaN
    const { slow, calls } = measureTripProgress(world.breaker, world.config, now)
    return calls > 0 ? slow / calls : NaN
  }),
  p50: latency(0.5, 'p50'),
  p95: latency(0.95, 'p95'),
  p99: withScope({ wholeRun: 'runP99' }, latency(0.99, 'p99')),
  inFlight: gauge('Calls in flight', 'calls', ({ audit }) => audit.inFlight),
  working: gauge('In progress', 'calls', ({ requests }) => requests.services.busy[0]!),
  waiting: gauge('Queued', 'calls', ({ requests }) => requests.services.waiting[0]!),
  probesOut: gauge('Probes in flight', 'calls', ({ audit }) => (audit.state === 'halfOpen' ? audit.probesInFlight : 0)),
  wasted: total('wasted', 'Calls wasted on an unhealthy backend'),
  wastedShare: runStatistic(
    'Percentage of calls wasted on an unhealthy backend',
    'share',
    ({ requests: { served }, totals }) => (served.offered > 0 ? totals.wasted / served.offered : 0),
  ),
  timeToRecover: {
    label: 'Maximum time from backend recovery to Closed',
    unit: 'ms',
    kind: 'level',
    covers: 'run',
    read: ({ audit, milestones }, _, now) => {
      const held = audit.state === 'disabled' ? 0 : now - milestones.returnedAt
      const pending = milestones.returnedAt === NEVER ? NEVER : held
      const longest = pending > milestones.maxRecovery ? pending : milestones.maxRecovery
      return longest === NEVER ? NaN : longest
    },
    unfinished: ({ audit, milestones }) => milestones.returnedAt !== NEVER && audit.state !== 'disabled',
  },
  opens: times('opens', 'Times opened'),
  falseOpens: times('falseOpens', 'Times opened while the backend was up'),
  reopens: times('reopens', 'Times reopened'),
  extraProbes: times('extraProbes', 'Probes in excess of permits'),
  lostUpdates: runTotal('Lost updates', '', ({ threads }) => threads.lost),
  longestWait: runStatistic('Longest recovery timeout', 'ms', ({ milestones, totals }) =>
    totals.opens > 0 ? milestones.longestWait : NaN,
  ),
  notPermitted: counted('Rejected with or without fallback', ({ totals }) => totals.rejected + totals.fallback),
  unserved: counted('Failed or rejected', ({ totals }) => totals.failed + totals.rejected + totals.fallback),
  runP99: runStatistic('Latency p99, whole run', 'ms', ({ requests }) => runPercentile(requests.latencies, 0.99)),
} as const satisfies Readonly<Record<string, BreakerProbe>>
