import { serviceFormats, warnAboutMechanisms } from '../../mechanisms/formats.ts'
import { usesCpu } from '../cpu.ts'
import { UNLIMITED } from '../limits.ts'
import type { ServiceSpec } from '../types.ts'
import { type Finding, NEVER_QUEUED } from './finding.ts'
import type { Inbound } from './inbound.ts'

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

export const checkService = (service: ServiceSpec, inbound: Inbound): Finding[] => [
  service.workers === UNLIMITED && service.queue < UNLIMITED && ['queue', `“queue” has no effect: ${NEVER_QUEUED}`],
  ...checkWork(service),
  ...warnAboutMechanisms(serviceFormats, service, inbound),
]
