import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../contract/declare.ts'
import { hasTokens } from './model/config.ts'
import type { params } from './params/index.ts'

/** The headline metrics of a run. */
export const metrics: readonly Metric<typeof params>[] = [
  metric('Valid writes', 'rightWrites', 'of {acceptedSoFar} accepted', { tone: 'fine' }),
  metric('Stale writes', 'conflictsSoFar', 'accepted', { phrase: 'stale [write|writes] accepted', tone: 'failed' }),
  metric('Longest lock wait', 'longestWait', 'granted or not', {
    none: 'no requests in the last 30 s',
    shownWhen: ({ service }) => service !== 'election',
  }),
  metric('Leaders', 'holding', 'acting now', { shownWhen: ({ service }) => service === 'election' }),
  metric('Rejected writes', 'rejected', 'by fencing', { phrase: '[write|writes] rejected by fencing' }),
]

/** The lab's time series charts, in display order. */
export const charts: readonly Chart<typeof params>[] = [
  lines(
    'clients',
    'Clients',
    '',
    'No clients yet.',
    [series('holding', 'acting as holder'), series('waiting', 'waiting', 'caution')],
    { stepped: true, floor: 4, marks: [referenceLine('number of locks', ({ resources }) => resources)] },
  ),
  lines(
    'conflicts',
    'Stale writes',
    'so far',
    'No stale writes yet.',
    [series('conflictsSoFar', 'accepted', 'failed')],
    {
      stepped: true,
      floor: 2,
    },
  ),
  bars(
    'writes',
    'Writes',
    'per second',
    'No writes yet.',
    [series('accepted', 'accepted', 'fine'), series('rejected', 'rejected', 'refused')],
    { floor: 2 },
  ),
  bars(
    'locks',
    'Locks',
    'per second',
    'No locks acquired yet.',
    [
      series('acquired', 'acquired', 'fine'),
      series('gaveUp', 'timed out', 'refused'),
      series('lost', 'lost', 'failed'),
    ],
    { floor: 2 },
  ),
  lines(
    'tokens',
    'Fencing tokens',
    'of lock 1',
    'Redlock issues no tokens.',
    [
      series('issued', 'issued'),
      series('seen', 'highest accepted', 'dashed'),
      series('written', 'last accepted', 'dotted'),
    ],
    { stepped: true, floor: 110, shownWhen: hasTokens },
  ),
  lines(
    'wait',
    'Lock wait',
    'ms',
    'No lock was requested in the last 30 s.',
    [
      series('p50', 'p50 granted', 'solid'),
      series('p95', 'p95 granted', 'dashed'),
      series('longestWait', 'longest of all', 'dotted'),
    ],
    {
      floor: 500,
      marks: [referenceLine('timeout', ({ acquireTimeout }) => (acquireTimeout > 0 ? acquireTimeout : undefined))],
    },
  ),
]
