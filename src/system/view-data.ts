import { sum } from '../base/math.ts'
import type { Millis } from '../base/units.ts'
import type { View } from '../contract/lab.ts'
import type { Params, ParamValues } from '../contract/param.ts'
import { assignRoles, FINE, type IncidentRole, type IncidentRoles } from './analysis/diagnosis/roles.ts'
import { findGuesses } from './format/guesses.ts'
import { inferKinds, type ServiceKind } from './format/kinds.ts'
import { UNLIMITED } from './format/limits.ts'
import type { SystemSpec } from './format/types.ts'
import { type BreakerCounts, countBreakers } from './mechanisms/breaker/policy.ts'
import { describeFrequency, describePlace } from './mechanisms/operations/label.ts'
import { type ObservedData, readObserved } from './mechanisms/operations/observed.ts'
import { isRefusing } from './mechanisms/pool/state.ts'
import { storedIn } from './mechanisms/queue/state.ts'
import { countReplicas, isActive, isServing } from './model/controllers/pool.ts'
import type { Status } from './model/machines/status.ts'
import { type Pace, readRate } from './model/pace.ts'
import type { EdgePlan, Plan, ServicePlan } from './model/plan.ts'
import { createSystem, type System } from './model/system.ts'
import { CLIENTS, type QueueNode } from './model/topology.ts'
import { createWorld, type Measured, type ServiceState, type SystemWorld } from './model/world.ts'

export type { ObservedData }

/** Requests during the last second. A rate below one per second is an average. */
export interface Flow {
  readonly rate: number
  /** The ratio of completed requests that failed, were rejected or timed out. */
  readonly errorRatio: number
}

interface NodeData extends Flow {
  readonly scope: string
  readonly title: string
  readonly kind: ServiceKind | 'queue' | 'clients'
  readonly role: IncidentRole
  /** The mean of the last second's successes, or NaN if there were none. */
  readonly latency: Millis
  /** Whether one of its values is a guess that the user has neither confirmed nor replaced. */
  readonly isGuessed: boolean
}

export interface ServiceData extends NodeData {
  /** Totals over all replicas. */
  readonly queue: number
  /** Infinity if there is no limit, as for `workers`. */
  readonly queueLimit: number
  readonly workers: number
  /** Busy workers: those that process a request, and those that wait for a call. The rest are idle. */
  readonly working: number
  readonly blocked: number
  /** The higher of recent worker and CPU utilisation. NaN if neither workers nor CPU are limited. */
  readonly utilisation: number
  /** The total number of replicas. Any that the three counts below omit are running but fail their readiness probe. */
  readonly replicas: number
  readonly ready: number
  readonly starting: number
  readonly crashed: number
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
  /** Of each attempt, or Infinity if there is none. A queue's arrows have none. */
  readonly timeout?: Millis
  /** When its caller makes it among its other calls: "2nd" or "parallel". */
  readonly place?: string | undefined
  readonly breakers: BreakerCounts | undefined
  readonly isCut: boolean
  /** Attempts per second: those of `rate` that were retries, and those that timed out. */
  readonly retryRate: number
  readonly timeoutRate: number
  /** The ratio of the last second's reads that its cache served. Undefined without a cache or without reads. */
  readonly hitRatio: number | undefined
  /** A call is the cause if its link or its pool is, and a victim if it lies on the path to a cause. */
  readonly role: IncidentRole
  readonly isGuessed: boolean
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

const flowOf = ({ recent: { failed, requests, succeeded } }: Measured, pace?: Pace): Flow => ({
  rate: pace ? readRate(pace, requests) : requests,
  errorRatio: failed > 0 ? failed / (succeeded + failed) : 0,
})

const latencyOf = ({ recent }: Measured): Millis => recent.latency / recent.succeeded

/** The inputs for building `GraphData`. `guessed` holds the scopes that have a guessed value. */
interface Reading {
  readonly world: SystemWorld
  readonly plan: Plan
  readonly now: Millis
  readonly guessed: ReadonlySet<string>
  readonly roles: IncidentRoles
}

function describeFault({
  failingPods,
  injectedErrorRate,
  pool,
  slowdown,
  slowedPods,
}: ServiceState): string | undefined {
  const crashed = countReplicas(pool, ({ phase }) => phase === 'crashed')
  const replicas = countReplicas(pool, isActive)
  if (crashed > 0) return crashed < replicas ? `${crashed} of ${replicas} crashed` : 'crashed'
  if (slowdown > 1) return slowedPods ? `${slowedPods.length} slow` : `${slowdown}× slower`
  if (injectedErrorRate === 0) return undefined
  return failingPods ? `${failingPods.length} failing` : 'errors injected'
}

function readQueue({ guessed, plan, roles, world }: Reading, { index, name, title }: QueueNode): ServiceData {
  const state = world.messaging.queues[index]!
  const { broker, deadLettered, lastSecond, status } = state
  const messages = { inFlight: storedIn(state) - broker.waiting, deadLettered, status }
  return {
    scope: name,
    title,
    rate: lastSecond.published,
    errorRatio: 0,
    kind: 'queue',
    role: roles.nodes.get(plan.services.length + index) ?? FINE,
    latency: NaN,
    isGuessed: guessed.has(name),
    queue: broker.waiting,
    queueLimit: plan.queues[index]!.spec.capacity ?? Infinity,
    workers: 0,
    working: 0,
    blocked: 0,
    utilisation: NaN,
    ready: 0,
    starting: 0,
    crashed: 0,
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
    retryRate: 0,
    timeoutRate: 0,
    hitRatio: undefined,
    role: FINE,
    isGuessed: false,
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

/**
 * Returns each service's request rate and error ratio as its callers saw them. These include attempts that timed out or
 * found no ready replica, even if they never reached the service.
 */
function listFlows({ plan, world }: Reading): readonly Flow[] {
  const seen = plan.services.map(() => ({ attempts: 0, failed: 0, succeeded: 0 }))
  for (const { index, to } of plan.edges) {
    const { failed, requests, succeeded } = world.edges[index]!.recent
    const isDown = world.services[to]!.pool.readySlots.length === 0
    const unsent = isDown ? world.health.edges[index]!.recent.rejected : 0
    seen[to]!.attempts += requests + unsent
    seen[to]!.failed += failed + unsent
    seen[to]!.succeeded += succeeded
  }
  return seen.map(({ attempts, failed, succeeded }, index) => {
    const own = flowOf(world.services[index]!, world.diagnosis.services[index]!.pace)
    if (failed === 0) return own
    // Earlier attempts can still time out in a second in which none is made.
    const rate = own.rate > 0 && own.rate < 1 ? own.rate : Math.max(own.rate, attempts) || failed
    return { rate, errorRatio: Math.max(own.errorRatio, failed / (failed + succeeded)) }
  })
}

function readService(reading: Reading, service: ServicePlan, kind: ServiceKind, flow: Flow): ServiceData {
  const { index, name, title } = service
  const state = reading.world.services[index]!
  const { calling, connections, cpu, pool, processing, queued } = state
  const serving = countReplicas(pool, isServing)
  const total = (perReplica: number): number => (perReplica < UNLIMITED ? serving * perReplica : Infinity)
  const workers = total(service.workers)
  const mean = reading.world.diagnosis.services[index]!
  const busy = workers < Infinity && workers > 0 ? Math.min(1, (mean.calling + mean.processing) / workers) : NaN
  return {
    scope: name,
    title,
    kind,
    role: reading.roles.nodes.get(index) ?? FINE,
    ...flow,
    latency: latencyOf(state),
    isGuessed: reading.guessed.has(name),
    queue: queued,
    queueLimit: total(service.queue),
    workers,
    working: processing,
    blocked: calling,
    utilisation: busy > cpu || Number.isNaN(cpu) ? busy : cpu,
    replicas: countReplicas(pool, isActive),
    ready: countReplicas(pool, ({ phase, ready }) => ready && phase === 'running'),
    starting: countReplicas(pool, ({ phase }) => phase === 'starting'),
    crashed: countReplicas(pool, ({ phase }) => phase === 'crashed'),
    fault: describeFault(state) ?? (isRefusing(connections, reading.now) ? 'connections full' : undefined),
  }
}

function readCall({ guessed, plan, roles, world }: Reading, edge: EdgePlan): CallData {
  const { from, index, key, scope, to } = edge
  const state = world.edges[index]!
  const { cacheHits, cacheMisses, retries, timeouts } = world.health.edges[index]!.recent
  const caller = plan.services[from]
  const origin = plan.operations[edge.fromOperation]?.title
  const target = plan.operations[edge.operation]!.title
  return {
    key,
    scope,
    title: caller
      ? `${edge.lookupFor === undefined ? 'Call' : 'Cache lookup'} from ${origin} to ${target}`
      : `Traffic to ${target}`,
    from: caller?.name,
    to: plan.services[to]!.name,
    note: describeFrequency(plan, edge),
    ...flowOf(state, world.diagnosis.calls[index]!.pace),
    timeout: edge.timeout,
    place: describePlace(plan, edge),
    breakers: edge.parts.breaker && countBreakers(world, edge),
    isCut: state.cutBy > 0,
    retryRate: retries,
    timeoutRate: timeouts,
    hitRatio: cacheHits + cacheMisses > 0 ? cacheHits / (cacheHits + cacheMisses) : undefined,
    role: roles.calls.get(index) ?? FINE,
    isGuessed: guessed.has(scope),
  }
}

function createReader(system: System): (world: SystemWorld, params: ParamValues, now: Millis) => GraphData {
  const { planOf, spec } = system
  const kinds = inferKinds(spec)
  const guesses = new WeakMap<ParamValues, ReadonlySet<string>>()
  return (world, params, now) => {
    const guessed = guesses.get(params) ?? new Set(findGuesses(spec, params).map(({ scope }) => scope))
    guesses.set(params, guessed)
    const plan = planOf(params)
    const reading: Reading = { guessed, now, plan, roles: assignRoles(world, plan), world }
    const flows = listFlows(reading)
    const calls = plan.edges.map((edge) => readCall(reading, edge))
    return {
      ...(spec.traffic.some(({ observed }) => observed) && { observed: readObserved(world, system, now) }),
      clients: {
        scope: 'traffic',
        title: spec.traffic.length > 0 ? 'Clients' : 'Producers',
        kind: 'clients',
        role: reading.roles.nodes.get(CLIENTS) ?? FINE,
        latency: latencyOf(world.clients),
        isGuessed: guessed.has('traffic'),
        ...flowOf(world.clients),
        rate: sum(calls.slice(0, spec.traffic.length).map(({ rate }) => rate)),
      },
      services: [
        ...plan.services.map((service, index) => readService(reading, service, kinds[index]!, flows[index]!)),
        ...plan.queues.map((queue) => readQueue(reading, queue)),
      ],
      calls: [...calls, ...plan.queues.flatMap((queue) => readQueueLinks(world, system, queue))],
    }
  }
}

/** Returns the graph of a system before it starts. Its figures are all zero. */
export function readIdleGraph(spec: SystemSpec): GraphData {
  const system = createSystem(spec)
  const params = {}
  return createReader(system)(createWorld(system.planOf(params), 0), params, 0)
}

/** Creates the views that show the graph: the Overview, the YAML editor beside it, and Traces where it is read-only. */
export function createViews(system: System): readonly View<Params, SystemWorld>[] {
  const read = createReader(system)
  return [
    { key: 'graph', tab: 'Overview', first: true, read },
    { key: 'yaml', tab: 'YAML', first: true, read },
    { key: 'traces', tab: 'Traces', first: true, read },
  ]
}
