import { applicable } from '../../formats/export.ts'
import type { Cluster } from '../../kits/exporters/cluster.ts'
import type { Endpoint } from '../../kits/exporters/match.ts'
import type { RetryPolicy } from '../../kits/exporters/retry/policy.ts'
import type { OperationSpec } from '../format/types.ts'
import type { Plan } from '../model/plan.ts'
import { type Edge, edgeSpec } from '../model/topology.ts'
import { exportName } from './bind.ts'

/** A label as traces give it: `GET /items/{id}`, or `shop.Cart/Add` for gRPC. It has nothing that needs escaping. */
const ENDPOINT = /^(?:([A-Z]{3,7}) )?(\/[\w./{}:~-]*|\w+\.[\w.]+\/\w+)$/

function endpointOf({ label = '', name }: OperationSpec): Endpoint {
  const [, method, path = exportName(name)] = ENDPOINT.exec(label) ?? []
  const segments = path.replace(/^\//, '').split('/')
  return { method, path: `/${segments.map((segment) => (/^:|[{}]/.test(segment) ? '*' : segment)).join('/')}` }
}

const operationOf = ({ spec }: Plan, edge: Edge): OperationSpec | undefined =>
  spec.services[edge.to]!.operations?.find(({ name }) => name === edgeSpec(spec, edge).operation)

function callerOf({ spec }: Plan, { from }: Edge): string | undefined {
  const caller = spec.services[from]
  return caller && exportName(caller.name)
}

/** The other calls to the same host: those of the same caller, and those of others. */
function listNeighbours({ edges }: Plan, edge: Edge): Readonly<Record<'own' | 'foreign', readonly Edge[]>> {
  const others = edges.filter(({ index, to }) => to === edge.to && index !== edge.index)
  return {
    own: others.filter(({ from }) => from === edge.from),
    foreign: others.filter(({ from }) => from !== edge.from),
  }
}

/**
 * Lists the operations whose paths a route needs to identify a call: the called operation or, for a call to the default
 * operation, the named operations that the same caller requests and that the route must exclude.
 */
function listMatched(plan: Plan, edge: Edge): readonly OperationSpec[] {
  const edges = operationOf(plan, edge) ? [edge] : listNeighbours(plan, edge).own
  return [...new Set(edges.flatMap((each) => operationOf(plan, each) ?? []))]
}

/** A caller's calls to one host share their connections, so connecting may take as long as the longest timeout. */
export function clusterScopeOf(plan: Plan, edge: Edge): Pick<Cluster, 'caller' | 'connectTimeout'> {
  const { foreign, own } = listNeighbours(plan, edge)
  const timeouts = [edge, ...own].map((each) => Math.ceil(edgeSpec(plan.spec, each).timeout) || Infinity)
  return { caller: foreign[0] && callerOf(plan, edge), connectTimeout: Math.max(...timeouts) }
}

/**
 * Builds the match rules that limit a proxy route to one call. External clients have no workload label and a default
 * operation has no path, so those are matched by excluding the other callers or operations.
 */
export function routeScopeOf(plan: Plan, edge: Edge): Pick<RetryPolicy, 'match' | 'except'> {
  const { foreign } = listNeighbours(plan, edge)
  const caller = callerOf(plan, edge)
  const operation = operationOf(plan, edge)
  const otherCallers = new Set(caller ? [] : foreign.map((other) => callerOf(plan, other)))
  return {
    match: operation || (caller && foreign[0]) ? { caller, endpoint: operation && endpointOf(operation) } : undefined,
    except: [
      ...[...otherCallers].map((other) => ({ caller: other })),
      ...(operation ? [] : listMatched(plan, edge)).map((other) => ({ endpoint: endpointOf(other) })),
    ],
  }
}

/** Lists the other calls that the settings of a proxy's cluster would affect. */
export function clusterLimitations(plan: Plan, edge: Edge, format: string): readonly string[] {
  const { foreign, own } = listNeighbours(plan, edge)
  const host = exportName(plan.spec.services[edge.to]!.name)
  return applicable(
    own[0] &&
      format !== 'nginx' &&
      `This caller’s calls to ${host} share one balancer, ` +
        'connect timeout and outlier detection. The simulation keeps them apart.',
    format === 'istio' &&
      foreign[0] &&
      !callerOf(plan, edge) &&
      `The DestinationRule applies to every caller of ${host}. Add a workloadSelector for your gateway.`,
  )
}

/** Lists what a proxy's route cannot tell apart, and the paths that it assumes. */
export function routeLimitations(plan: Plan, edge: Edge, format: string): readonly string[] {
  const matched = listMatched(plan, edge)
  const assumed = matched.filter(({ label = '' }) => !ENDPOINT.test(label)).map((own) => endpointOf(own).path)
  const isDefaultRoute = format === 'envoy' && !operationOf(plan, edge)
  return applicable(
    assumed[0] &&
      !isDefaultRoute &&
      `Replace ${assumed.join(', ')} with the real path, or give the operation a label such as “GET /items/{id}”.`,
    matched[0] && isDefaultRoute && 'This route has no match. Place the routes of the other operations before it.',
    format === 'nginx' &&
      matched.some((own) => endpointOf(own).method) &&
      'A location applies to every method of its path.',
    listNeighbours(plan, edge).own.some(({ operation }) => operation === edge.operation) &&
      'The caller has another call to this operation. A proxy cannot tell them apart, so this file applies to both.',
  )
}
