import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, withScope } from '../../contract/declare.ts'
import { countByPhase, type InstancePhase } from '../../engines/autoscaling/fleet.ts'
import { predictLoad } from '../../engines/autoscaling/forecast.ts'
import { forecastConfig } from './model/config.ts'
import { actionsSince } from './model/decision-log.ts'
import { latencyQuantile } from './model/latency.ts'
import { offeredLoad } from './model/service.ts'
import type { Traffic } from './model/traffic.ts'
import type { ScalingWorld } from './model/world.ts'
import type { params } from './params/index.ts'

type ScalingProbe = Probe<typeof params, ScalingWorld>

const HOUR: Millis = 3_600_000

const requests = (name: 'arrived' | 'served' | 'refused' | 'gaveUp', label: string): ScalingProbe =>
  counter(label, 'requests', ({ traffic }) => traffic[name])

const inPhase = (phase: InstancePhase, label: string): ScalingProbe =>
  gauge(label, 'instances', ({ fleet }) => countByPhase(fleet)[phase])

const latency = (share: number, label: string): ScalingProbe =>
  gauge(label, 'ms', (world, _, now) => latencyQuantile(world.latency, share, now))

const plainCount = (label: string, read: ScalingProbe['read']): ScalingProbe => gauge(label, '', read)

/** Number of requests that were served, were rejected or timed out. */
const ended = ({ served, refused, gaveUp }: Traffic): number => served + refused + gaveUp

/** Metrics sampled from the simulation for charts, goals and sweeps. */
export const probes = {
  arrived: withScope({ covers: 'usage' }, requests('arrived', 'Requests')),
  served: withScope({ covers: 'usage' }, requests('served', 'Served')),
  refused: withScope({ omits: 'gaveUp' }, requests('refused', 'Rejected')),
  gaveUp: withScope({ omits: 'refused' }, requests('gaveUp', 'Timed out')),
  offered: gauge('Load', '/s', (world, values, now) => offeredLoad(world, values, now)),
  capacity: gauge('Capacity', '/s', ({ traffic }, { burstCpu }) => traffic.capacity * burstCpu * 1000),
  foreseen: gauge('Forecast load', '/s', ({ autoscaler }, values, now) =>
    values.policy === 'predictive' ? predictLoad(autoscaler.forecast, forecastConfig(values), now) : NaN,
  ),
  waiting: gauge('Queued', 'requests', ({ traffic }) => traffic.queue.waiting),
  desired: gauge('Desired', 'instances', ({ fleet }) => fleet.desired),
  pending: inPhase('pending', 'Pending'),
  starting: inPhase('starting', 'Starting'),
  warming: inPhase('warming', 'Warming up'),
  ready: inPhase('ready', 'Ready'),
  terminating: inPhase('terminating', 'Terminating'),
  cpu: gauge('CPU', 'share', ({ traffic }) => traffic.utilisation),
  cpuSeen: gauge('Observed CPU', 'share', ({ observed }) => observed.cpu),
  memorySeen: gauge('Observed memory', 'share', ({ observed }) => observed.memory),
  p50: withScope({ wholeRun: 'slowShare' }, latency(0.5, 'p50')),
  p95: withScope({ wholeRun: 'slowShare' }, latency(0.95, 'p95')),
  p99: withScope({ wholeRun: 'slowShare' }, latency(0.99, 'p99')),
  fastShare: runStatistic('Requests within the latency target', 'share', ({ latency, traffic }) =>
    ended(traffic) > 0 ? latency.fast / ended(traffic) : NaN,
  ),
  slowShare: runStatistic('Slow or failed requests', 'share', ({ latency, traffic }) =>
    ended(traffic) > 0 ? 1 - latency.fast / ended(traffic) : NaN,
  ),
  servedShare: runStatistic('Success rate', 'share', ({ traffic }) =>
    ended(traffic) > 0 ? traffic.served / ended(traffic) : NaN,
  ),
  instanceHours: withScope(
    { covers: 'usage' },
    plainCount('Billed instance-hours', ({ fleet }, _, now) => {
      const { pending } = countByPhase(fleet)
      return (fleet.billed + (fleet.instances.length - pending) * (now - fleet.billedUntil)) / HOUR
    }),
  ),
  actions: withScope(
    { covers: 'total' },
    plainCount('Scaling actions', ({ decisionLog }) => decisionLog.actions),
  ),
  actionsLastHour: withScope(
    { wholeRun: 'actions' },
    plainCount('Actions in the last hour', ({ decisionLog }, _, now) => actionsSince(decisionLog, now - HOUR).actions),
  ),
  flapsLastHour: withScope(
    { wholeRun: 'flaps' },
    plainCount('Flaps in the last hour', ({ decisionLog }, _, now) => actionsSince(decisionLog, now - HOUR).reversals),
  ),
  flaps: withScope(
    { covers: 'total' },
    plainCount('Flaps', ({ autoscaler }) => autoscaler.scaler.reversals),
  ),
  started: withScope(
    { covers: 'total' },
    plainCount('Instances started', ({ fleet, initialInstances }) => fleet.launched - initialInstances),
  ),
} as const satisfies Readonly<Record<string, ScalingProbe>>

/** Sampling period of all probes. */
export const SAMPLE_INTERVAL: Millis = 1000
