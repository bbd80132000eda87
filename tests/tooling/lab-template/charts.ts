import type { Chart, Metric } from '../../../src/contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../../src/contract/declare.ts'
import type { params } from './params.ts'

/** The four numbers that summarise a run. */
export const metrics: readonly Metric<typeof params>[] = [
  metric('Succeeded', 'succeeded', 'so far', { phrase: '[request|requests] succeeded', tone: 'fine' }),
  metric('Rejected', 'rejected', 'so far', { phrase: '[request|requests] rejected', tone: 'failed' }),
  metric('Rejection rate', 'rejectionRate', 'of all requests', {
    phrase: 'of all requests rejected',
    none: 'no requests yet',
  }),
  metric('In flight', 'inFlight', 'now', { phrase: '[request|requests] in flight' }),
]

/** The time series below the diagram. */
export const charts: readonly Chart<typeof params>[] = [
  bars('requests', 'Requests', '/s', 'No requests yet.', [
    series('succeeded', 'Succeeded', 'fine'),
    series('rejected', 'Rejected', 'failed'),
  ]),
  lines('concurrency', 'Concurrency', 'requests', 'No requests yet.', [series('inFlight', 'In flight')], {
    marks: [referenceLine('limit', ({ limit }) => limit)],
  }),
]
