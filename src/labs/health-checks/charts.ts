import type { Millis } from '../../base/units.ts'
import type { Chart, Metric } from '../../contract/chart.ts'
import { bars, lines, metric, referenceLine, series } from '../../contract/declare.ts'
import type { HealthParams, params } from './params/index.ts'

const SECOND: Millis = 1000

/** Whether all dependency checks share a timeout, so that one reference line covers them. */
const oneTimeout = ({ apiTimeout, cacheTimeout, dbTimeout, queueTimeout }: HealthParams): boolean =>
  dbTimeout === apiTimeout && dbTimeout === cacheTimeout && dbTimeout === queueTimeout

export const metrics: readonly Metric<typeof params>[] = [
  metric('Served', 'served', 'of {requests} requests', { tone: 'fine' }),
  metric('Failed', 'failed', 'requests', { phrase: '[request|requests] failed', tone: 'failed' }),
  metric('Avoidable failures', 'needless', 'that a healthy pod could have served'),
  metric('Restarts', 'restarts', 'in total', { phrase: 'pod [restart|restarts]' }),
]

export const charts: readonly Chart<typeof params>[] = [
  lines(
    'rotation',
    'Pods in rotation',
    '',
    'No pod yet.',
    [series('auth', 'Auth', 'solid'), series('orders', 'Orders', 'dashed'), series('search', 'Search', 'dotted')],
    { stepped: true, floor: 2, marks: [referenceLine('all', ({ replicas }) => replicas)] },
  ),
  bars(
    'requests',
    'Requests',
    'per second',
    'No request yet.',
    [
      series('served', 'served', 'fine'),
      series('dependencyErrors', 'failed at a dependency', 'caution'),
      series('replicaErrors', 'failed at a pod', 'failed'),
      series('refused', 'no pod in rotation', 'refused'),
    ],
    { floor: 4 },
  ),
  lines(
    'restarts',
    'Restarts and removals',
    'so far',
    'No pod has been restarted or removed yet.',
    [
      series('restarts', 'restarts', 'failed'),
      series('removals', 'removals', 'refused'),
      series('falseRemovals', 'false alarms', 'suspect'),
    ],
    { stepped: true, floor: 4 },
  ),
  lines(
    'checks',
    'Check latency',
    'seconds',
    'No check has run in the last 10 s.',
    [
      series('dbRun', 'DB', 'solid'),
      series('apiRun', 'API', 'dashed'),
      series('cacheRun', 'cache', 'dotted'),
      series('queueRun', 'queue', 'idle'),
    ],
    {
      stepped: true,
      floor: 0.2,
      marks: [
        referenceLine('timeout', (values) => (oneTimeout(values) ? values.dbTimeout / SECOND : undefined)),
        referenceLine('DB timeout', (values) => (oneTimeout(values) ? undefined : values.dbTimeout / SECOND)),
      ],
    },
  ),
  lines(
    'failing',
    'Dependency and process checks',
    '',
    'No check yet.',
    [series('failing', 'failing', 'failed'), series('unknowns', 'unknown', 'idle')],
    { stepped: true, floor: 5 },
  ),
  lines('line', 'Database backlog', 'seconds', 'No database queries yet.', [series('dbLine', 'time to drain')], {
    floor: 0.1,
  }),
  lines(
    'probeFailures',
    'Failed probes in a row',
    'worst pod',
    'The probes are off.',
    [
      series('livenessFailures', 'liveness'),
      series('readinessFailures', 'readiness', 'caution'),
      series('startupFailures', 'startup', 'failed'),
    ],
    {
      stepped: true,
      floor: 6,
      marks: [
        referenceLine('restart at {liveFall}', ({ liveFall, liveReads }) =>
          liveReads === 'none' ? undefined : liveFall,
        ),
        referenceLine('startup: restart at {startupFall}', ({ startupFall, startupProbe }) =>
          startupProbe ? startupFall : undefined,
        ),
        referenceLine('remove at {readyFall}', ({ readyFall, readyReads, rotationBy }) =>
          rotationBy === 'readiness' && readyReads !== 'none' ? readyFall : undefined,
        ),
        referenceLine('remove at {lbFall}', ({ lbFall, rotationBy }) => (rotationBy === 'active' ? lbFall : undefined)),
      ],
    },
  ),
]
