import { entryRow, oldest } from '../../base/circular-log.ts'
import type { Millis } from '../../base/units.ts'
import type { Probe } from '../../contract/chart.ts'
import { counter, gauge, runStatistic, timeUntil, usageCounter, withScope } from '../../contract/declare.ts'
import type { Params } from '../../contract/param.ts'
import { retriesLeft, retryBudgetPolicies } from '../../engines/retry-budget.ts'
import { requestProbes } from '../../kits/requests/probes.ts'
import { topLevelState } from '../../machine/machine.ts'
import type { CallersWorld } from './model/callers.ts'
import type { ChainWorld } from './model/world.ts'
import type { params } from './params/index.ts'

/** Creates a probe that counts circuit breakers in a state, or reads NaN if they are disabled. */
const breakersIn = (state: string, label: string) =>
  gauge<Params, CallersWorld>(label, '', ({ clients, rules }) =>
    rules.breaker ? clients.filter(({ breaker }) => topLevelState(breaker.state) === state).length : NaN,
  )

/** Probes for the last caller's retry budget and for all circuit breakers. */
const callerProbes = {
  budget: gauge<Params, CallersWorld>('Retries left', '', ({ clients, rules }, _, now) => {
    const { active, budget } = clients.at(-1)!
    const left = retriesLeft(budget, retryBudgetPolicies[rules.budget], active, now)
    return left < Infinity ? left : NaN
  }),
  closedBreakers: breakersIn('closed', 'Breakers closed'),
  halfOpenBreakers: breakersIn('halfOpen', 'Breakers half-open'),
  openBreakers: breakersIn('open', 'Breakers open'),
} as const

/** Sliding window for measuring wasted work. */
const WINDOW: Millis = 10_000

/** Returns the number of calls that a service is processing or has queued. */
const callsAt = ({ requests: { services } }: ChainWorld, service: number): number =>
  services.busy[service]! + services.waiting[service]!

/** Returns the fraction of C's recent worker time spent on abandoned calls, or NaN if no calls finished. */
function wastedWorkRatio({ done }: ChainWorld, now: Millis): number {
  let all = 0
  let wasted = 0
  for (let entry = done.total - 1; entry >= oldest(done); entry -= 1) {
    const at = entryRow(done, entry)
    if (done.to[at]! < now - WINDOW) break
    const worked = done.to[at]! - done.from[at]!
    all += worked
    wasted += worked * done.orphan[at]!
  }
  return all > 0 ? wasted / all : NaN
}

/** Metrics sampled from the simulation for charts, goals and sweeps. */
export const probes = {
  ...requestProbes,
  failed: withScope({ omits: 'refused' }, requestProbes.failed),
  p50: withScope({ wholeRun: 'slowOrFailed' }, requestProbes.p50),
  p95: withScope({ wholeRun: 'slowOrFailed' }, requestProbes.p95),
  p99: withScope({ wholeRun: 'slowOrFailed' }, requestProbes.p99),
  atC: usageCounter('Calls at C', 'calls', ({ requests: { services } }) => services.reached.at(-1)!),
  users: usageCounter('Users (requests excluding retries)', '', ({ arrivals }) => arrivals.total),
  perUser: withScope(
    { wholeRun: 'extraCalls' },
    gauge('Calls at C per user, last 32 users', 'x', ({ arrivals, requests: { services } }) => {
      const first = oldest(arrivals)
      return (services.reached.at(-1)! - arrivals.atC[entryRow(arrivals, first)]!) / (arrivals.total - first)
    }),
  ),
  inA: gauge('In flight at A', 'calls', (world) => callsAt(world, 0)),
  inB: gauge('In flight between A and C', 'calls', (world, { depth }) => {
    let between = 0
    for (let service = 1; service < depth - 1; service += 1) between += callsAt(world, service)
    return depth > 2 ? between : NaN
  }),
  inC: gauge('In flight at C', 'calls', (world, { depth }) => callsAt(world, depth - 1)),
  line: gauge('Queue depth at C', 'calls', ({ requests: { services } }) => services.waiting.at(-1)!),
  forNobody: withScope(
    { wholeRun: 'wasted' },
    gauge('Wasted work at C, last 10 s', 'share', (world, _, now) => wastedWorkRatio(world, now)),
  ),
  wasted: runStatistic('Wasted work at C, whole run', 'share', ({ stats }) => stats.wasted / stats.worked),
  ...callerProbes,
  goodRate: runStatistic('Successful requests per second, whole run', '/s', ({ requests: { served } }, _, now) =>
    now > 0 ? (served.succeeded * 1000) / now : NaN,
  ),
  failedBefore: withScope(
    { covers: 'latest' },
    gauge('Failure rate before the outage', 'share', ({ stats }) =>
      stats.failedBefore < 0 ? NaN : stats.failedBefore,
    ),
  ),
  recovery: timeUntil(
    'Time to 95% success after C is restored',
    ({ stats }, _, now) => (stats.restoredAt >= 0 ? now - stats.restoredAt : stats.recovery > 0 ? stats.recovery : NaN),
    ({ stats }, { service }) => stats.restoredAt >= 0 || service !== 'running',
  ),
  slowUsers: runStatistic('Requests slower than 230 ms', 'share', ({ requests: { served }, stats }) => {
    const ended = served.offered - served.waiting
    return ended > 0 ? stats.slow / ended : NaN
  }),
  slowOrFailed: runStatistic('Requests failed or slower than 230 ms', 'share', ({ requests: { served }, stats }) => {
    const ended = served.offered - served.waiting
    return ended > 0 ? (stats.slow + stats.failedFast) / ended : NaN
  }),
  extraCalls: runStatistic(
    'Extra calls at C from retries and hedging',
    'share',
    ({ requests: { served, services } }) =>
      served.offered > 0 ? Math.max(0, services.reached.at(-1)! / served.offered - 1) : NaN,
  ),
  usefulCalls: usageCounter(
    'Calls that C finished in time',
    'calls',
    ({ done, stats }) => done.total - stats.wastedCalls,
  ),
  wastedCalls: counter('Abandoned calls on which C worked', 'calls', ({ stats }) => stats.wastedCalls),
  skippedCalls: counter('Calls that C’s deadline check rejected', 'calls', ({ stats }) => stats.skippedCalls),
  timeNeeded: gauge('Expected processing time at C', 'ms', ({ dequeued }) =>
    dequeued.total > 0 ? dequeued.needed[entryRow(dequeued, dequeued.total - 1)]! : NaN,
  ),
} as const satisfies Readonly<Record<string, Probe<typeof params, ChainWorld>>>
