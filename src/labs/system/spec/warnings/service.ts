import { serviceFormats, warnAboutMechanisms } from '../../mechanisms/formats.ts'
import { checkTermination } from '../../mechanisms/termination/format.ts'
import { usesCpu } from '../cpu.ts'
import { UNLIMITED } from '../limits.ts'
import type { ServiceSpec } from '../types.ts'
import { type Finding, NEVER_QUEUED } from './finding.ts'
import type { Inbound } from './inbound.ts'

function checkWork(service: ServiceSpec): Finding[] {
  const { autoscaler, cores, cpuRequest } = service
  return [
    cores !== undefined && !usesCpu(service) && ['cores', '“cores” has no effect: requests use no CPU time.'],
    cpuRequest !== undefined &&
      autoscaler?.metric !== 'cpu' && [
        'cpuRequest',
        '“cpuRequest” has no effect: only an autoscaler with the CPU metric uses it. To limit the CPU, set “cores”.',
      ],
  ]
}

export const checkService = (service: ServiceSpec, inbound: Inbound): Finding[] => [
  service.workers === UNLIMITED && service.queue < UNLIMITED && ['queue', `“queue” has no effect: ${NEVER_QUEUED}`],
  ...checkWork(service),
  checkTermination(service),
  ...warnAboutMechanisms(serviceFormats, service, inbound),
]
