import type { Millis } from '../../base/units.ts'
import type { BackoffConfig } from '../../engines/backoff.ts'
import type { BalanceConfig } from '../../engines/balance.ts'
import type { BreakerConfig } from '../../engines/circuit-breaker/policy.ts'
import type { TokenBucketConfig } from '../../engines/rate-limit/token-bucket.ts'
import { type RetryBudgetPolicy, retryBudgetPolicies } from '../../engines/retry-budget.ts'
import type { CallSpec, ClientSpec, LoadSheddingSpec, QueueSpec, ServiceSpec, SystemSpec } from '../format/types.ts'
import { planBreaker } from '../mechanisms/breaker/settings.ts'
import { type CachePlan, planCache } from '../mechanisms/cache/plan.ts'
import { type OutlierPlan, planOutliers } from '../mechanisms/outlier-detection/state.ts'
import { countsConnections, type PoolPlan, planPools } from '../mechanisms/pool/plan.ts'
import { workloadConfig } from './controllers/config.ts'
import type { WorkloadConfig } from './controllers/workload.ts'
import type { EdgeParts, ServiceParts, SystemParts } from './machines/parts.ts'
import { type OperationPlan, planOperations } from './operation-plan.ts'
import { type Edge, edgeSpec, type QueueNode, type ServiceNode, type Topology } from './topology.ts'

export interface ServicePlan extends ServiceNode {
  /** The service's settings with the current parameter values. */
  readonly spec: ServiceSpec
  readonly parts: ServiceParts
  readonly workers: number
  readonly queue: number
  /** Scales the CPU meter of a service without `cores`. With named operations it is 1, and each has its own weight. */
  readonly cpuRatio: number
  /** Index of the operation that its health probes run. */
  readonly probeOperation: number
  /** Cores per replica, or 0 if every worker has its own. */
  readonly cores: number
  readonly limiter: TokenBucketConfig | undefined
  readonly shedding: LoadSheddingSpec | undefined
  readonly controllers: WorkloadConfig
  readonly countsConnections: boolean
  readonly hasMemoryLimit: boolean
  readonly warmup: ServiceSpec['warmup']
}

export interface EdgePlan extends Edge {
  /** The calling service's `firstSlot`, or 0 for traffic. */
  readonly firstCallerSlot: number
  readonly parts: EdgeParts
  /** Infinity if there is none. */
  readonly timeout: Millis
  readonly cancelOnTimeout: boolean
  /** Whether a 429 is retried and counts as a failure in the breaker. */
  readonly failsOnRateLimit: boolean
  readonly latency: Millis
  readonly optional: boolean
  /** Whether it is a route entry from which others can take over. */
  readonly failsOver: boolean
  /** Whether an attempt inherits the deadline that its caller received. */
  readonly passesDeadline: boolean
  /** Whether the called service learns an attempt's deadline. */
  readonly sendsDeadline: boolean
  /** Time subtracted from a propagated deadline to allow for sending the response. */
  readonly reserve: Millis
  readonly attempts: number
  readonly backoff: BackoffConfig
  readonly budget: RetryBudgetPolicy
  readonly balancer: BalanceConfig
  readonly outliers: OutlierPlan | undefined
  readonly breaker: BreakerConfig | undefined
  readonly pool: PoolPlan | undefined
  /** Whether the model tracks the connections that this edge's attempts use, pooled or not. */
  readonly countsConnections: boolean
  readonly transaction: CallSpec['transaction']
  readonly balancesConnections: boolean
  /**
   * Index of the caller's first edge to the same service. All of its edges to that service share the channels
   * (long-lived connections) stored in that edge's state.
   */
  readonly channelOwner: number
  readonly cache: CachePlan | undefined
}

export interface QueuePlan extends QueueNode {
  readonly spec: QueueSpec
  readonly parts: SystemParts['queues'][number]
}

/** The current settings in the engines' terms, indexed so that handling a request needs no lookup by name. */
export interface Plan {
  readonly spec: SystemSpec
  readonly services: readonly ServicePlan[]
  /** The topology's operations, followed by one operation for each service's health probes. */
  readonly operations: readonly OperationPlan[]
  readonly edges: readonly EdgePlan[]
  readonly pools: readonly PoolPlan[]
  readonly queues: readonly QueuePlan[]
  /** The service that owns each of the request kit's slots. */
  readonly bySlot: readonly ServicePlan[]
  readonly status: SystemParts['status']
}

const algorithms: Readonly<Record<ClientSpec['balancer'], BalanceConfig['balance']>> = {
  'round-robin': 'roundRobin',
  random: 'random',
  'least-connections': 'leastConnections',
  'two-choices': 'twoChoices',
  'peak-ewma': 'peakEwma',
  'least-request': 'leastRequest',
}

const backoffKinds = { none: 'exponential', equal: 'equalJitter', full: 'fullJitter' } as const

function planService(node: ServiceNode, system: SystemSpec, parts: ServiceParts, probe: OperationPlan): ServicePlan {
  const spec = system.services[node.index]!
  const { rateLimit } = spec
  return {
    index: node.index,
    name: node.name,
    title: node.title,
    maxReplicas: node.maxReplicas,
    firstSlot: node.firstSlot,
    slots: node.slots,
    edges: node.edges,
    operations: node.operations,
    consumes: node.consumes,
    spec,
    parts,
    workers: spec.workers,
    queue: spec.queue,
    cpuRatio: spec.operations ? 1 : probe.cpuRatio,
    probeOperation: probe.index,
    cores: spec.cores ?? 0,
    limiter: rateLimit && { kind: 'tokenBucket', rate: rateLimit.rate / 1000, capacity: rateLimit.burst },
    shedding: spec.loadShedding,
    controllers: workloadConfig(spec),
    countsConnections: countsConnections(system, node.index),
    hasMemoryLimit: spec.memory !== undefined,
    warmup: spec.warmup,
  }
}

type Share = <Config extends object>(config: Config) => Config

/** Returns a function that interns equal configuration objects, which improves CPU cache locality in large systems. */
function createShare(): Share {
  const known = new Map<string, object>()
  return (config) => {
    const key = Object.entries(config).join()
    if (!known.has(key)) known.set(key, config)
    return known.get(key) as typeof config
  }
}

function planEdge(
  edge: Edge,
  { edges, pools, services }: Pick<Plan, 'pools' | 'services'> & Pick<Topology, 'edges'>,
  spec: ClientSpec & Partial<CallSpec>,
  parts: EdgeParts,
  share: Share,
): EdgePlan {
  const { breaker, cache, retry } = spec
  return {
    index: edge.index,
    key: edge.key,
    scope: edge.scope,
    id: edge.id,
    title: edge.title,
    from: edge.from,
    to: edge.to,
    fromOperation: edge.fromOperation,
    operation: edge.operation,
    position: edge.position,
    lookups: edge.lookups,
    lookupFor: edge.lookupFor,
    firstCallerSlot: services[edge.from]?.firstSlot ?? 0,
    parts,
    timeout: spec.timeout || Infinity,
    cancelOnTimeout: spec.cancelOnTimeout,
    failsOnRateLimit: spec.rateLimitResponse === 'failure',
    latency: spec.latency,
    optional: spec.optional ?? false,
    failsOver: spec.failover !== undefined,
    passesDeadline: spec.propagateDeadline,
    sendsDeadline: spec.propagateDeadline || spec.sendsTimeout === true,
    reserve: 0,
    // Parameters arrive as floating-point numbers. Storing one here would make V8 compile the request path again.
    attempts: (retry?.attempts ?? 1) | 0,
    backoff: {
      backoff: backoffKinds[retry?.jitter ?? 'none'],
      backoffBase: retry?.backoff ?? 0,
      backoffLongest: retry?.maxBackoff ?? 0,
    },
    budget: share(
      retry?.budget === undefined ? retryBudgetPolicies.none : { ...retryBudgetPolicies.sre, ratio: retry.budget },
    ),
    balancer: share({ balance: algorithms[spec.balancer], choices: 2 }),
    outliers: spec.outlierDetection && planOutliers(spec.outlierDetection),
    breaker: breaker && share(planBreaker(breaker)),
    pool: pools.find(({ from, to }) => from === edge.from && to === edge.to),
    countsConnections: services[edge.to]!.countsConnections,
    transaction: spec.transaction ?? 'none',
    balancesConnections: spec.balancePer === 'connection',
    channelOwner: services[edge.from]?.edges.find((other) => edges[other]!.to === edge.to) ?? edge.index,
    cache: cache && planCache(cache),
  }
}

/** Translates a specification, with its current parameter values, into the engines' configurations. */
export function createPlan(spec: SystemSpec, topology: Topology, parts: SystemParts): Plan {
  const operations = planOperations(spec, topology)
  const probes = operations.slice(topology.operations.length)
  const services = topology.services.map((node, i) => planService(node, spec, parts.services[i]!, probes[i]!))
  const pools = planPools(spec, parts.pools)
  const share = createShare()
  return {
    spec,
    services,
    operations,
    edges: topology.edges.map((edge, i) =>
      planEdge(edge, { edges: topology.edges, pools, services }, edgeSpec(spec, edge), parts.edges[i]!, share),
    ),
    pools,
    queues: topology.queues.map((node, i) => ({ ...node, spec: spec.queues![i]!, parts: parts.queues[i]! })),
    bySlot: services.flatMap((service) => Array.from({ length: service.slots }, () => service)),
    status: parts.status,
  }
}
