import { formatDuration, formatPercent } from '../../../../base/units.ts'
import { defaultControllerFlags } from '../../../../engines/autoscaling/hpa/spec.ts'
import { UNLIMITED } from '../limits.ts'
import type { ServiceSpec } from '../types.ts'
import type { Finding } from './finding.ts'
import type { Inbound } from './inbound.ts'

const NEVER_QUEUED = 'with unlimited workers, no request waits in the queue. Set “workers”.'

const usesCpu = ({ cpuTime, serviceTime }: ServiceSpec): boolean => Math.min(cpuTime ?? Infinity, serviceTime) > 0

function checkQueue({ loadShedding, queue, workers }: ServiceSpec, { getsDeadline }: Inbound): Finding[] {
  if (workers === UNLIMITED)
    return [
      queue < UNLIMITED && ['queue', `“queue” has no effect: ${NEVER_QUEUED}`],
      loadShedding && ['loadShedding', `Load shedding has no effect: ${NEVER_QUEUED}`],
    ]
  if (loadShedding && queue === 0)
    return [['loadShedding', 'Load shedding has no effect: it rejects only queued requests, and “queue” is 0.']]
  return [
    loadShedding?.policy === 'deadline' &&
      !getsDeadline && [
        'loadShedding.policy',
        'Load shedding by deadline has no effect: no caller sends a deadline. ' +
          'Set “timeout” and “propagateDeadline” on a call or traffic source to this service.',
      ],
  ]
}

function checkWork(service: ServiceSpec): Finding[] {
  const { autoscaler, calls, cores, cpuRequest, distribution, errorRate, parallel, serviceTime } = service
  return [
    parallel && calls.length < 2 && ['parallel', '“parallel” has no effect: the service makes fewer than two calls.'],
    cores !== undefined && !usesCpu(service) && ['cores', '“cores” has no effect: requests use no CPU time.'],
    cpuRequest !== undefined &&
      autoscaler?.metric !== 'cpu' && [
        'cpuRequest',
        '“cpuRequest” has no effect: only an autoscaler with the CPU metric uses it. To limit the CPU, set “cores”.',
      ],
    serviceTime === 0 &&
      (distribution === 'lognormal' || distribution === 'pareto') && [
        'distribution',
        '“distribution” has no effect: the service time is 0.',
      ],
    errorRate === 1 &&
      calls.length > 0 && ['calls', 'No request makes these calls: each fails first, because “errorRate” is 100%.'],
  ]
}

/** Returns the highest utilisation that the autoscaler can measure. */
function peakUtilisation(service: ServiceSpec): number {
  const { autoscaler, cores, cpuRequest, cpuTime, serviceTime, workers } = service
  if (autoscaler?.metric !== 'cpu') return 1
  if (!usesCpu(service)) return 0
  const used =
    cores === undefined ? workers * Math.min(1, (cpuTime ?? Infinity) / serviceTime) : Math.min(cores, workers)
  return used / (cpuRequest ?? cores ?? workers)
}

function checkAutoscaler(service: ServiceSpec): Finding {
  const { autoscaler, replicas } = service
  if (!autoscaler) return undefined
  if (replicas > autoscaler.max) {
    const excess = `“replicas” (${replicas}) exceeds the autoscaler’s “max”, so it scales down to ${autoscaler.max}.`
    const fixed = autoscaler.min >= autoscaler.max ? ' Its minimum now equals its maximum, so it stays there.' : ''
    return ['replicas', `${excess}${fixed} Raise “max” or lower “replicas”.`]
  }
  if (autoscaler.min >= autoscaler.max && replicas === autoscaler.max)
    return ['autoscaler', `The autoscaler has no effect: its minimum and maximum are both ${replicas}.`]
  const peak = peakUtilisation(service)
  const { tolerance } = defaultControllerFlags
  return (
    peak <= autoscaler.target * (1 + tolerance) && [
      'autoscaler.target',
      `The autoscaler never adds a replica: utilisation must exceed the target by ${formatPercent(tolerance)}, ` +
        `and cannot rise above ${formatPercent(peak)}.`,
    ]
  )
}

function checkProbe(service: ServiceSpec, key: 'readinessProbe' | 'livenessProbe'): Finding[] {
  const { calls, cores, startupTime, workers, [key]: probe } = service
  if (!probe) return []
  const { checkDependencies, initialDelay, separatePort } = probe
  const canFail =
    workers < UNLIMITED || (cores !== undefined && usesCpu(service)) || (checkDependencies && calls.length > 0)
  return [
    // A bad release can fail a readiness probe.
    key === 'livenessProbe' &&
      !canFail && [
        key,
        'The liveness probe cannot fail: it waits for no worker, core or call. Set “workers” or “cores”.',
      ],
    checkDependencies &&
      calls.length === 0 && [
        `${key}.checkDependencies`,
        '“checkDependencies” has no effect: the service makes no calls.',
      ],
    separatePort &&
      workers === UNLIMITED && [
        `${key}.separatePort`,
        '“separatePort” has no effect: with unlimited workers, the probe never waits for one.',
      ],
    initialDelay > 0 &&
      initialDelay <= startupTime && [
        `${key}.initialDelay`,
        `“initialDelay” has no effect in the simulation, ` +
          `which suspends probes for the startup time of ${formatDuration(startupTime)}.`,
      ],
  ]
}

export const checkService = (service: ServiceSpec, inbound: Inbound): Finding[] => [
  ...checkQueue(service, inbound),
  ...checkWork(service),
  checkAutoscaler(service),
  ...checkProbe(service, 'readinessProbe'),
  ...checkProbe(service, 'livenessProbe'),
]
