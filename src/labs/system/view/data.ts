import type { View } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { countReplicas, isActive } from '../controllers/pool.ts'
import { type BreakerCounts, countBreakers } from '../mechanisms/breaker/policy.ts'
import type { System } from '../model/system.ts'
import type { Measured, ServiceState, SystemWorld } from '../model/world.ts'

/** Requests during the last second. */
export interface Flow {
  readonly rate: number
  /** The ratio of completed requests that failed, were rejected or timed out. */
  readonly errorRatio: number
}

interface NodeData extends Flow {
  readonly scope: string
  readonly title: string
}

export interface ServiceData extends NodeData {
  /** Totals over all replicas. */
  readonly queue: number
  readonly workers: number
  readonly ready: number
  readonly replicas: number
  /** A short description of the injected fault, if there is one. */
  readonly fault: string | undefined
}

/** A call, or a traffic source if `from` is undefined. */
export interface CallData extends Flow {
  readonly key: string
  readonly scope: string
  readonly title: string
  readonly from: string | undefined
  readonly to: string
  readonly breakers: BreakerCounts | undefined
  readonly isCut: boolean
}

/** What the live graph shows at one instant. */
export interface GraphData {
  readonly clients: NodeData
  readonly services: readonly ServiceData[]
  readonly calls: readonly CallData[]
}

const flowOf = ({ recent: { failed, requests, succeeded } }: Measured): Flow => ({
  rate: requests,
  errorRatio: failed > 0 ? failed / (succeeded + failed) : 0,
})

function describeFault({
  failingPods,
  injectedErrorRate,
  pool,
  slowdown,
  slowedPods,
}: ServiceState): string | undefined {
  if (pool.replicas.some(({ phase }) => phase === 'crashed')) return 'crashed'
  if (slowdown > 1) return slowedPods ? `${slowedPods.length} slow` : `${slowdown}× slower`
  if (injectedErrorRate === 0) return undefined
  return failingPods ? `${failingPods.length} failing` : 'errors injected'
}

/** Creates the views that show the graph: the Overview, the YAML editor beside it, and Traces where it is read-only. */
export function createViews({ parts, planOf, topology }: System): readonly View<Params, SystemWorld>[] {
  const read: View<Params, SystemWorld>['read'] = (world, params): GraphData => ({
    clients: { scope: 'traffic', title: 'Clients', ...flowOf(world.clients) },
    services: topology.services.map(({ index, name, title }) => {
      const state = world.services[index]!
      const ready = countReplicas(state.pool, (replica) => replica.ready && replica.phase === 'running')
      return {
        scope: name,
        title,
        ...flowOf(state),
        queue: state.queued,
        workers: ready * planOf(params).services[index]!.workers,
        ready,
        replicas: countReplicas(state.pool, isActive),
        fault: describeFault(state),
      }
    }),
    calls: topology.edges.map((edge) => {
      const { from, index, key, scope, to } = edge
      const state = world.edges[index]!
      const caller = topology.services[from]
      const callee = topology.services[to]!
      const origin = topology.operations[edge.fromOperation]?.title
      const target = topology.operations[edge.operation]!.title
      return {
        key,
        scope,
        title: caller
          ? `${edge.lookupFor === undefined ? 'Call' : 'Cache lookup'} from ${origin} to ${target}`
          : `Traffic to ${target}`,
        from: caller?.name,
        to: callee.name,
        ...flowOf(state),
        breakers: parts.edges[index]!.breaker && countBreakers(world, edge),
        isCut: state.cutBy > 0,
      }
    }),
  })
  return [
    { key: 'graph', tab: 'Overview', first: true, read },
    { key: 'yaml', tab: 'YAML', first: true, read },
    { key: 'traces', tab: 'Traces', first: true, read },
  ]
}
