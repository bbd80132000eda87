import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../contract/declare.ts'
import type { TimelineRows } from '../../contract/timeline.ts'
import { limitOf, NOMINAL_CAPACITY } from './model/index.ts'
import type { params } from './params.ts'

/** Headline metrics for a run. */
export const metrics: readonly Metric<typeof params>[] = [
  metric('Success rate', 'share', '({pending} pending)', { tone: 'fine' }),
  metric('Requests failed', 'late', 'in total', { phrase: '[request|requests] failed', tone: 'failed' }),
  metric('Recovery time', 'recovery', 'after the last collapse', { none: 'no collapse so far' }),
  metric('Retries', 'repeated', 'additional attempts', { phrase: '[retry|retries]' }),
]

export const charts: readonly Chart<typeof params>[] = [
  bars(
    'users',
    'Requests',
    'per second',
    'No requests have completed yet.',
    [series('answered', 'succeeded', 'fine'), series('lost', 'failed', 'failed')],
    { floor: 300 },
  ),
  lines(
    'calls',
    'Attempts',
    'per second',
    'No requests yet.',
    [
      series('calls', 'all attempts'),
      series('users', 'first attempts', 'dotted'),
      series('capacity', 'capacity', 'dashed'),
    ],
    { floor: 400 },
  ),
  lines('work', 'Queued work', 'ms', 'The queue is empty.', [series('work', 'work')], {
    floor: 2000,
    marks: [referenceLine('timeout', ({ timeout }) => timeout)],
  }),
  lines('capacity', 'Capacity', 'per second', 'No requests yet.', [series('capacity', 'capacity')], {
    marks: [referenceLine('nominal', () => NOMINAL_CAPACITY)],
    shownWhen: ({ waiting }) => waiting !== 'fixed',
  }),
  bars(
    'clients',
    'Attempts by clients',
    'per second',
    'No requests yet.',
    [series('users', 'first'), series('retries', 'retries', 'suspect'), series('throttled', 'throttled', 'idle')],
    {
      floor: 400,
      marks: [referenceLine('capacity', ({ waiting }) => (waiting === 'fixed' ? NOMINAL_CAPACITY : undefined))],
    },
  ),
]

export const timeline: TimelineRows<typeof params> = {
  signal: [
    {
      key: 'work',
      title: 'Wait in the service’s queue',
      series: [series('work', 'wait')],
      floor: 0,
      marks: [
        referenceLine('timeout', ({ timeout }) => timeout),
        referenceLine('throttle above', (values) => (values.late === 'limit' ? limitOf(values).timeout : undefined)),
      ],
    },
  ],
  response: [
    { key: 'clients', isMain: true },
    { key: 'capacity', isDetail: true },
  ],
  result: [
    {
      key: 'users',
      title: 'User requests',
      series: [
        series('answered', 'served', 'fine'),
        series('failedSent', 'failed', 'failed'),
        series('throttled', 'throttled', 'idle'),
      ],
    },
  ],
}
