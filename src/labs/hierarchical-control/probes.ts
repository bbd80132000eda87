import { oldest } from '../../base/circular-log.ts'
import type { Probe } from '../../contract/chart.ts'
import {
  counter,
  gauge,
  runStatistic,
  runTotal,
  selectedBy,
  timeUntil,
  usageCounter,
  withScope,
} from '../../contract/declare.ts'
import type { BudgetWorld } from './model/index.ts'
import { cellArrivalRate } from './model/index.ts'
import type { params, QuotaStrategy } from './params.ts'

/** Requests served as a fraction of those that an ideal global limiter would admit. */
export const servedRatio = ({ possible, served }: BudgetWorld, way: QuotaStrategy): number =>
  served[way] / (possible || NaN)

/** Mean number of messages per second to and from the parent. */
export function messageRate({ calls, reports }: BudgetWorld, way: QuotaStrategy, now: number): number {
  const questions = { handed: reports, own: 0, central: calls }[way]
  return (2 * questions * 1000) / (now || NaN)
}

const limitOf = (cell: number) =>
  gauge<typeof params, BudgetWorld>(`Limit of cell ${cell}`, '/s', ({ leases }) => leases[cell - 1]!.limit)
const rejected = (way: QuotaStrategy, label: string) =>
  counter<typeof params, BudgetWorld>(label, 'requests', ({ calls, served }) => calls - served[way])
const share = (way: QuotaStrategy, label: string) =>
  runStatistic<typeof params, BudgetWorld>(label, 'share', (world) => servedRatio(world, way))
const admitted = (way: QuotaStrategy, label: string) =>
  usageCounter<typeof params, BudgetWorld>(label, 'requests', ({ served }) => served[way])

/** Metrics sampled from the simulation for charts, goals and sweeps. */
export const probes = {
  served: runStatistic('Throughput, compared with an ideal limiter', 'share', (world, { way }) =>
    servedRatio(world, way),
  ),
  missed: selectedBy(
    'way',
    runTotal('Rejected despite spare budget', 'requests', ({ possible, served }, { way }) => possible - served[way]),
  ),
  followed: timeUntil(
    'Rebalance time',
    ({ followed }, { way }) => (way !== 'handed' || followed < 0 ? NaN : followed),
    ({ behind }, { way }) => way === 'handed' && behind,
  ),
  messages: runStatistic('Messages per second', '', (world, { way }, now) => messageRate(world, way, now)),
  over: runTotal('Requests over budget', 'requests', ({ over }) => over),
  handed: share('handed', 'Served with leased quotas'),
  own: share('own', 'Served with static quotas'),
  central: share('central', 'Served with centralized limiting'),
  gain: runStatistic(
    'Improvement over static quotas',
    'share',
    (world) => servedRatio(world, 'handed') - servedRatio(world, 'own'),
  ),
  recent: withScope(
    { wholeRun: 'handed' },
    gauge('Served with leased quotas, last 10 s', 'share', ({ possible, seconds, served }) => {
      const at = oldest(seconds) % seconds.capacity
      return Math.min(1, (served.handed - seconds.handed[at]!) / (possible - seconds.possible[at]! || NaN))
    }),
  ),
  reports: usageCounter('Reports to the parent', 'messages', ({ reports }) => reports),
  questions: usageCounter('Centralized limit checks', 'messages', ({ calls }) => calls),
  byHanded: admitted('handed', 'Leased quotas'),
  byOwn: admitted('own', 'Static quotas'),
  byCentral: admitted('central', 'Centralized'),
  tooMany: counter('Over the budget', 'requests', ({ over }) => over),
  limit1: limitOf(1),
  limit2: limitOf(2),
  limit3: limitOf(3),
  limit4: limitOf(4),
  hotDemand: gauge('Demand at the busiest cell', '/s', ({ hotspotCell }, values) =>
    cellArrivalRate(hotspotCell, hotspotCell, values),
  ),
  hotLimit: gauge('Leased quota of the busiest cell', '/s', ({ hotspotCell, leases }) => leases[hotspotCell]!.limit),
  handedRejected: rejected('handed', 'Rejected with leased quotas'),
  ownRejected: rejected('own', 'Rejected with static quotas'),
  centralRejected: rejected('central', 'Rejected with centralized limiting'),
  leaseMessages: usageCounter('Reports and replies with leased quotas', 'messages', ({ reports }) => 2 * reports),
  centralMessages: usageCounter('Checks and replies with a centralized limit', 'messages', ({ calls }) => 2 * calls),
} as const satisfies Readonly<Record<string, Probe<typeof params, BudgetWorld>>>
