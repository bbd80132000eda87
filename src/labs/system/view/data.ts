import type { View } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { countReplicas, isActive } from '../controllers/pool.ts'
import type { Status } from '../diagrams/status-machine.ts'
import { type BreakerCounts, countBreakers } from '../mechanisms/breaker/policy.ts'
import { describeFrequency } from '../mechanisms/operations/label.ts'
import { type ObservedData, readObserved } from '../mechanisms/operations/observed.ts'
import { isRefusing } from '../mechanisms/pool/state.ts'
import { storedIn } from '../mechanisms/queue/state.ts'
import type { System } from '../model/system.ts'
import type { QueueNode } from '../model/topology.ts'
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
  /** A short description of the injected fault or of an exhausted limit, if there is one. */
  readonly fault: string | undefined
  /** Present if the node is a message queue. Its `queue` is then its backlog, and it has no replicas. */
  readonly messages?: { readonly inFlight: number; readonly deadLettered: number; readonly status: Status }
}

/** A call, or a traffic source if `from` is undefined. */
export interface CallData extends Flow {
  readonly key: string
  readonly scope: string
  readonly title: string
  readonly from: string | undefined
  readonly to: string
  /** Which requests make the call, and how often, unless all of them make it once. */
  readonly note?: string | undefined
  readonly breakers: BreakerCounts | undefined
  readonly isCut: boolean
  /** Whether it carries messages to or from a queue, so that its sender does not wait. */
  readonly isAsync?: true
}

/** What the live graph shows at one instant. */
export interface GraphData {
  readonly clients: NodeData
  readonly services: readonly ServiceData[]
  readonly calls: readonly CallData[]
  /** Absent unless some traffic has observed figures. */
  readonly observed?: readonly ObservedData[]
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

function readQueue({ messaging }: SystemWorld, { index, name, title }: QueueNode): ServiceData {
  const state = messaging.queues[index]!
  const { broker, deadLettered, lastSecond, status } = state
  const messages = { inFlight: storedIn(state) - broker.waiting, deadLettered, status }
  return {
    scope: name,
    title,
    rate: lastSecond.published,
    errorRatio: 0,
    queue: broker.waiting,
    workers: 0,
    ready: 0,
    replicas: 0,
    fault: undefined,
    messages,
  }
}

/** The arrows to and from a queue. */
function readQueueLinks({ messaging }: SystemWorld, { spec, topology }: System, queue: QueueNode): readonly CallData[] {
  const { byProducer, delivered, published } = messaging.queues[queue.index]!.lastSecond
  const { name, title } = queue
  const consumer = topology.services[queue.consumer]!
  const link = (from: string | undefined, to: string, text: string, rate: number): CallData => ({
    key: `${from ?? ''}>${to}`,
    scope: name,
    title: text,
    from,
    to,
    rate,
    errorRatio: 0,
    breakers: undefined,
    isCut: false,
    isAsync: true,
  })
  const producers = topology.services.filter(({ operations }) =>
    operations.some((operation) => topology.operations[operation]!.publishes.includes(queue.index)),
  )
  return [
    ...(producers.length + spec.traffic.length === 0 ? [link(undefined, name, `Messages to ${title}`, published)] : []),
    ...producers.map((producer) =>
      link(producer.name, name, `Messages from ${producer.title} to ${title}`, byProducer[producer.index] ?? 0),
    ),
    link(name, consumer.name, `Deliveries from ${title} to ${consumer.title}`, delivered),
  ]
}

/** Creates the views that show the graph: the Overview, the YAML editor beside it, and Traces where it is read-only. */
export function createViews(system: System): readonly View<Params, SystemWorld>[] {
  const { parts, planOf, spec, topology } = system
  const read: View<Params, SystemWorld>['read'] = (world, params, now): GraphData => ({
    ...(spec.traffic.some(({ observed }) => observed) && { observed: readObserved(world, system, now) }),
    clients: { scope: 'traffic', title: spec.traffic.length > 0 ? 'Clients' : 'Producers', ...flowOf(world.clients) },
    services: topology.services
      .map(({ index, name, title }): ServiceData => {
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
          fault: describeFault(state) ?? (isRefusing(state.connections, now) ? 'connections full' : undefined),
        }
      })
      .concat(topology.queues.map((queue) => readQueue(world, queue))),
    calls: topology.edges
      .map((edge): CallData => {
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
          note: describeFrequency(planOf(params), edge),
          ...flowOf(state),
          breakers: parts.edges[index]!.breaker && countBreakers(world, edge),
          isCut: state.cutBy > 0,
        }
      })
      .concat(topology.queues.flatMap((queue) => readQueueLinks(world, system, queue))),
  })
  return [
    { key: 'graph', tab: 'Overview', first: true, read },
    { key: 'yaml', tab: 'YAML', first: true, read },
    { key: 'traces', tab: 'Traces', first: true, read },
  ]
}
