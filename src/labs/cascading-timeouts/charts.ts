import type { Millis } from '../../base/units.ts'
import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../contract/declare.ts'
import { runsCode } from '../../contract/design/code-slot.ts'
import type { TimelineRows } from '../../contract/timeline.ts'
import { latencyChart, outcomesChart } from '../../kits/requests/probes.ts'
import { resolveCallSettings } from '../../kits/requests/settings.ts'
import { computeWorstCaseDurations } from '../../kits/requests/worst-case.ts'
import { SLOW_CALL_FACTOR } from './model/world.ts'
import type { deadlineParams, downstreamTimeoutParams, retryPolicyParams } from './params/groups.ts'
import type { ChainParams, params } from './params/index.ts'

/** Returns how many calls per second service C can run to completion under the current faults. */
export const serviceCapacity = (values: ChainParams): number =>
  (values.workers * 1000) / withSlowdown(values).serviceTime

/** Returns the shortest timeout between the user and service C. */
export const shortestTimeout = (values: ChainParams): Millis =>
  Math.min(values.patience, ...computeWorstCaseDurations(values).flatMap(({ timeout, worst }) => [timeout, worst]))

/** Returns the longest queue at C in which every call can still finish in time: workers × (timeout − work) ÷ work. */
export const maxUsefulQueueDepth = (values: ChainParams): number =>
  Math.max(0, (values.workers * (shortestTimeout(values) - values.serviceTime)) / values.serviceTime)

/** Replaces the service time with its mean, given C's slowdown and its share of slow calls. */
function withSlowdown(values: ChainParams): ChainParams {
  const { service, serviceTime, slowFactor, slowShare } = values
  const factor = (service === 'slow' ? slowFactor : 1) * (1 + (SLOW_CALL_FACTOR - 1) * slowShare)
  return { ...values, serviceTime: serviceTime * factor }
}

export const metrics: readonly Metric<typeof params>[] = [
  metric('Succeeded', 'answered', '({inFlight} in flight)', {
    phrase: '[request|requests] succeeded ({inFlight} in flight)',
    tone: 'fine',
  }),
  metric('Failed', 'failed', '({refused} rejected)', { tone: 'failed' }),
  metric('Recovery time', 'recovery', 'after restart', { none: 'no recovery yet' }),
  metric('Wasted work', 'wasted', 'of C’s time', { phrase: 'of C’s time wasted', none: 'C has finished no calls' }),
]

type RuleParams = ReturnType<typeof deadlineParams> &
  ReturnType<typeof downstreamTimeoutParams> &
  ReturnType<typeof retryPolicyParams>

/** Retry budget and circuit breaker charts, each shown only when its feature is enabled. */
const callerCharts: readonly Chart<RuleParams>[] = [
  lines('budget', 'Retries left', 'retries', 'No retry budget is configured.', [series('budget', 'left')], {
    floor: 5,
    shownWhen: (values) => resolveCallSettings(values).budget !== 'none',
  }),
  bars(
    'breakers',
    'Breakers',
    'services',
    'Circuit breakers are disabled.',
    [
      series('closedBreakers', 'closed', 'fine'),
      series('halfOpenBreakers', 'half-open', 'caution'),
      series('openBreakers', 'open', 'failed'),
    ],
    { floor: 1, shownWhen: (values) => resolveCallSettings(values).breaker },
  ),
]

export const charts: readonly Chart<typeof params>[] = [
  lines('line', 'Queue depth at C', 'calls', 'No calls have queued at C yet.', [series('line', 'queued')], {
    stepped: true,
    floor: 5,
    marks: [
      referenceLine('max useful depth', (values) =>
        runsCode(values) ? undefined : maxUsefulQueueDepth(withSlowdown(values)),
      ),
    ],
  }),
  outcomesChart([referenceLine('capacity of C', serviceCapacity)]),
  lines(
    'load',
    'Load',
    'per second',
    'No calls yet.',
    [series('offered', 'users'), series('atC', 'calls at C', 'dashed')],
    { floor: 5 },
  ),
  lines(
    'work',
    'Wasted work at C',
    '%',
    'C finished no calls in the last 10 s.',
    [series('forNobody', 'wasted', 'failed')],
    { floor: 1 },
  ),
  lines(
    'flight',
    'In flight',
    'calls',
    'No calls yet.',
    [series('inA', 'A'), series('inB', 'B', 'dashed'), series('inC', 'C', 'dotted')],
    { stepped: true, floor: 10 },
  ),
  lines('perUser', 'Calls at C per user', 'calls', 'No calls yet.', [series('perUser', 'last 32 users')], {
    marks: [
      referenceLine('worst case', (values) =>
        runsCode(values)
          ? undefined
          : computeWorstCaseDurations(values).reduce((all, { attempts }) => all * attempts, 1),
      ),
    ],
  }),
  latencyChart([
    referenceLine('timeout of A', (values) => (runsCode(values) ? undefined : resolveCallSettings(values).callTimeout)),
    referenceLine('user timeout', ({ patience }) => patience),
  ]),
  ...callerCharts,
  bars('workers', 'Backend C: calls and retries', 'per second', 'C has finished no calls.', [
    series('usefulCalls', 'in time', 'fine'),
    series('wastedCalls', 'wasted', 'caution'),
    series('skippedCalls', 'rejected', 'refused'),
  ]),
]

export const timeline: TimelineRows<typeof params> = {
  signal: ['deadlineDots'],
  response: [{ key: 'workers', isMain: true }],
  result: [{ key: 'users', title: 'User requests', marks: [] }],
}
