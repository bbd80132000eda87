import type { Curves, FaultResponse, SideEffect } from '../../contract/system/fault-response.ts'
import { callsPerRequest } from '../format/operations.ts'
import { CYCLES, last } from '../mechanisms/curves.ts'
import { edgeMechanismsOf, serviceMechanismsOf } from '../mechanisms/index.ts'
import type { Reaction } from '../mechanisms/mechanism.ts'
import { linkName } from '../mechanisms/names.ts'
import { messageAddends, queueEffects, queueReactions } from '../mechanisms/queue/weak-points.ts'
import { retryEffect } from '../mechanisms/retry/weak-points.ts'
import { DEFAULT_GRACE_PERIOD } from '../mechanisms/termination/settings.ts'
import { expectedLatencies, operationLatency } from '../model/expected.ts'
import type { EdgePlan, Plan, ServicePlan } from '../model/plan.ts'
import { countUsualInFlight, listWorkloads, observationTime, ratesOf } from '../model/run-length.ts'
import { edgeSpec } from '../model/topology.ts'

const serviceReactions = (plan: Plan, service: ServicePlan): readonly Reaction[] =>
  serviceMechanismsOf(plan.spec, service).flatMap(({ reactions }) => reactions?.(plan, service) ?? [])

const edgeReactions = (plan: Plan, edge: EdgePlan): readonly Reaction[] => [
  [CYCLES * expectedLatencies(plan)[edge.index]!.usual, `a request ${linkName(plan, edge)}`],
  ...edgeMechanismsOf(plan.spec, edge).flatMap(({ reactions }) => reactions?.(plan, edge) ?? []),
]

const serviceEffects = (plan: Plan, service: ServicePlan): readonly SideEffect[] =>
  serviceMechanismsOf(plan.spec, service).flatMap(({ sideEffects }) => sideEffects?.(plan, service) ?? [])

const countUnserved = (curves: Curves): number =>
  last(curves('failed')) + last(curves('late')) + last(curves('overdue'))

function edgeEffects(plan: Plan, edge: EdgePlan): readonly SideEffect[] {
  const has = edgeSpec(plan.spec, edge).guessed?.includes('timeout') ? 'is assumed to have' : 'has'
  const noTimeout: SideEffect = {
    probes: ['failed', 'late', 'overdue'],
    describe: (run, baseline, fault) =>
      fault === `${edge.key}.cut` && countUnserved(run) > countUnserved(baseline)
        ? `The call ${has} no timeout, so requests waited for it${edge.optional ? ' although it is optional' : ''}.`
        : undefined,
  }
  return [
    ...(edge.timeout === Infinity ? [noTimeout] : []),
    ...edgeMechanismsOf(plan.spec, edge).flatMap(({ sideEffects }) => sideEffects?.(plan, edge) ?? []),
  ]
}

/** Finds the operations and edges that requests, messages or health probes can reach. */
function findReached({ edges, operations, queues, services, spec }: Plan) {
  const checking = services.filter(({ spec: { livenessProbe, readinessProbe, startupProbe } }) =>
    [livenessProbe, readinessProbe, startupProbe || undefined].some((probe) => probe?.checkDependencies),
  )
  const reached = new Set([
    ...spec.traffic.map((_, source) => edges[source]!.operation),
    ...queues.map(({ operation }) => operation),
    ...checking.map(({ probeOperation }) => probeOperation),
  ])
  const used = new Set(spec.traffic.keys())
  // Iteration over a Set includes members added during the loop, so this is a breadth-first search.
  for (const index of reached) {
    const { calls, edges: own } = operations[index]!
    const made = own.filter((_, position) => callsPerRequest(calls[position]!, calls) > 0)
    for (const edge of made.flatMap((call) => [call, edges[call]!.lookups ?? []].flat())) {
      used.add(edge)
      reached.add(edges[edge]!.operation)
    }
  }
  return { reached, used }
}

function listRedundantScopes(plan: Plan): readonly string[] {
  const { reached, used } = findReached(plan)
  const usedScopes = new Set([...used].map((edge) => plan.edges[edge]!.scope))
  return [
    ...plan.edges.map(({ scope }) => scope).filter((scope) => !usedScopes.has(scope)),
    ...plan.services.flatMap(({ name, operations, probeOperation }) => {
      const active = [...operations, probeOperation].filter((operation) => reached.has(operation))
      const named = operations.slice(1).filter((operation) => active.length === 1 || !reached.has(operation))
      return [...(active.length === 0 ? [name] : []), ...named.map((operation) => plan.operations[operation]!.key)]
    }),
  ]
}

/** The settings that decide how a replica starts or stops, or that give it state to lose. */
const lifecycleKeys = [
  'rollingUpdate',
  'startupProbe',
  'readinessProbe',
  'livenessProbe',
  'endpointDelay',
  'terminationGracePeriod',
  'pools',
  'warmup',
]
/**
 * With at least this many replicas, the default `maxUnavailable` (25%, rounded down) is 1 or more, so a rolling update
 * removes old replicas before their replacements are ready.
 */
const UNAVAILABLE_FROM = 4

/**
 * Whether a healthy release could affect requests. If none of these conditions holds, a rolling update adds each new
 * replica before it drains an old one, and no request fails.
 */
const hasRiskyRelease = (plan: Plan, { index, operations, spec }: ServicePlan): boolean =>
  lifecycleKeys.some((key) => key in spec) ||
  spec.replicas >= UNAVAILABLE_FROM ||
  plan.edges.some(
    ({ cache, from, lookupFor, to }) => (cache && from === index) || (lookupFor !== undefined && to === index),
  ) ||
  operations.some((operation) => operationLatency(plan, operation).longest > DEFAULT_GRACE_PERIOD)

const stallEffect: SideEffect = {
  probes: ['stalledReplicas'],
  describe: (run) => (last(run('stalledReplicas')) > 0 ? 'The rollout stalled and did not finish.' : undefined),
}

/** Derives from the settings how long the system needs to react to a fault, and which reactions to watch for. */
export function describeFaultResponse(plan: Plan): FaultResponse {
  const { edges, services } = plan
  const workloads = listWorkloads(plan)
  const longestBound = Math.max(...workloads.map(({ bound }) => bound))
  function findSlowest(awaited: readonly EdgePlan[]): FaultResponse['brief'] {
    const reactions = [
      ...services.flatMap((service) => serviceReactions(plan, service)),
      ...awaited.flatMap((edge) => edgeReactions(plan, edge)),
      ...plan.queues.flatMap((queue) => queueReactions(plan, queue)),
    ]
    const [reactionTime, slowest] = reactions.reduce((longest, next) => (next[0] > longest[0] ? next : longest))
    return { reactionTime, slowest }
  }
  return {
    ...findSlowest(edges),
    brief: findSlowest(edges.filter(({ timeout }) => timeout <= longestBound || timeout === Infinity)),
    workloads,
    observationTime: observationTime(plan),
    redundantScopes: listRedundantScopes(plan),
    inapplicableFaults: services.flatMap(({ name, spec }) =>
      Math.max(spec.replicas, spec.autoscaler?.min ?? 0) > 1 ? [] : `${name}.stuck`,
    ),
    riskyReleases: services.filter((service) => hasRiskyRelease(plan, service)).map(({ name }) => name),
    visitRate: ratesOf(plan).visits,
    usualInFlight: countUsualInFlight(plan),
    queues: services.map(({ name }) => `${name}.queue`),
    ...(plan.queues.length > 0 && { addends: messageAddends }),
    sideEffects: [
      ...services.flatMap((service) => serviceEffects(plan, service)),
      ...edges.flatMap((edge) => edgeEffects(plan, edge)),
      ...plan.queues.flatMap(queueEffects),
      retryEffect(plan),
      stallEffect,
    ],
  }
}
