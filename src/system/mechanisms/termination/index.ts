import { formatCount, formatDuration } from '../../../base/units.ts'
import type { Replica } from '../../model/controllers/pool.ts'
import type { ServicePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'
import { CYCLES } from '../curves.ts'
import type { ServiceMechanism } from '../mechanism.ts'
import type { Observed } from '../observed.ts'

/** Says why callers select replicas that accept no connections. */
function describeRefusals({ world }: Observed, service: ServicePlan): string | undefined {
  const closed = world.services[service.index]!.pool.replicas.filter((it) => it.isRouted && !it.isListening)
  const count = (test: (replica: Replica) => boolean): number => closed.filter(test).length
  const starting = count(({ phase, ready }) => ready && phase === 'starting')
  const stopping = count(({ phase, ready }) => ready && phase !== 'starting')
  const subject = (replicas: number): string =>
    `Callers send to ${formatCount(replicas, 'replicas')} of ${plainTitle(service)}`
  if (starting > 0) return `${subject(starting)} that cannot serve yet, because there is no startup or readiness probe.`
  if (stopping > 0) return `${subject(stopping)} that a failed liveness probe is stopping.`
  if (closed.length === 0) return undefined
  const delay = formatDuration(service.spec.endpointDelay ?? 0)
  return `${subject(closed.length)} that stopped, because removing an endpoint takes ${delay}.`
}

/** Reports the periods during startup and shutdown in which callers route to a replica that is not listening. */
export const termination: ServiceMechanism = {
  isIn: ({ endpointDelay, startupProbe, terminationGracePeriod }) =>
    startupProbe === false || (endpointDelay ?? terminationGracePeriod) !== undefined,
  problem: describeRefusals,
  reactions: (_, service) => [
    [CYCLES * (service.spec.endpointDelay ?? 0), `the endpoint removal of ${plainTitle(service)}`],
  ],
}
