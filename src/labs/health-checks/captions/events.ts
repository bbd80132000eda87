import { formatCount } from '../../../base/units.ts'
import type { HealthEvent } from '../model/events.ts'
import { checkLabels, hostName, STARTUP_PROBE, serviceNames } from '../model/topology.ts'

const replicaName = (host: number): string => (host < 0 ? 'a pod' : hostName(host))
const kinds = ['startup', 'liveness', 'readiness', 'load balancer']
const probeName = (source: number): string => kinds[source - STARTUP_PROBE] ?? 'health'
const checkName = (source: number): string => `${checkLabels[source] ?? 'health'} check`

/** Describes an event for the event log. */
export function describeEvent(event: HealthEvent): string | undefined {
  switch (event.type) {
    case 'request':
    case 'sendOne':
      return 'A user sent a request'
    case 'reply':
      return `A request to ${replicaName(event.host)} completed`
    case 'tick':
      return `The ${checkName(event.source)} of ${replicaName(event.host)} was due`
    case 'checked':
      return (
        `The ${checkName(event.source)} of ${replicaName(event.host)} returned ` +
        `${event.passed ? 'successfully' : 'an error'}`
      )
    case 'checkTimer':
      return `The timeout expired for the ${checkName(event.source)} of ${replicaName(event.host)}`
    case 'probe':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} was due`
    case 'probed':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} completed`
    case 'probeTimer':
      return `The ${probeName(event.source)} probe of ${replicaName(event.host)} timed out`
    case 'watch':
      return `The dashboard polled ${replicaName(event.host)}`
    case 'prompt':
      return `An immediate readiness probe of ${replicaName(event.host)} was triggered`
    case 'start':
      return `The restart backoff of ${replicaName(event.host)} expired`
    case 'exit':
      return `The killed process of ${replicaName(event.host)} exited`
    case 'sweep':
      return `The load balancer of ${serviceNames[event.service] ?? 'a service'} checked for expired ejections`
    case 'kill':
    case 'hang':
    case 'leak':
    case 'gray':
      return `The “${event.type}” fault was injected into ${replicaName(event.host)}`
    case 'restartAll':
      return 'All processes were restarted'
    case 'cut':
      return `${serviceNames[event.service] ?? 'Every service'} was disconnected from a dependency`
    case 'heal':
      return 'All faults were cleared'
    case 'burst':
      return `A burst of ${formatCount(event.requests, 'requests')} arrived`
  }
}
