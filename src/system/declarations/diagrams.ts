import { formatDuration } from '../../base/units.ts'
import type { Diagram } from '../../contract/lab.ts'
import type { Params } from '../../contract/param.ts'
import { UNLIMITED } from '../format/limits.ts'
import { isRateLimited } from '../format/operations.ts'
import { edgeMechanisms, edgeMechanismsOf, serviceMechanisms, serviceMechanismsOf } from '../mechanisms/index.ts'
import { queueDiagram } from '../mechanisms/queue/index.ts'
import { edgeDiagramKey, serviceDiagramKey } from '../model/machines/parts.ts'
import type { Plan } from '../model/plan.ts'
import { shownStatus } from '../model/status.ts'
import type { System } from '../model/system.ts'
import { CLIENTS, type Edge, makesCalls, type ServiceNode } from '../model/topology.ts'
import type { SystemWorld } from '../model/world.ts'

export type SystemDiagram = Diagram<Params, SystemWorld>

const unless = (isPossible: unknown, ...parts: readonly string[]): readonly string[] => (isPossible ? [] : parts)

/** Lists the transitions that belong to mechanisms which an owner does not have. */
const absentTransitions = <M extends { readonly transitions?: readonly string[] }>(
  all: readonly M[],
  present: readonly M[],
): readonly string[] => all.flatMap((mechanism) => (present.includes(mechanism) ? [] : (mechanism.transitions ?? [])))

function serviceDiagrams(system: System, node: ServiceNode): readonly SystemDiagram[] {
  const { planOf, spec } = system
  const mechanisms = serviceMechanismsOf(spec, node)
  const { index, name: scope } = node
  const requests: SystemDiagram = {
    key: serviceDiagramKey(node, 'request'),
    tab: 'Requests',
    scope,
    highlight({ services }) {
      const { calling, processing, queued } = services[index]!
      return { current: [], population: { queued, processing, ...(node.edges.length > 0 && { calling }) } }
    },
    omits(params) {
      const plan = planOf(params)
      const { limiter, queue } = plan.services[index]!
      const operations = node.operations.map((operation) => plan.operations[operation]!)
      return [
        ...unless(!operations.every(makesCalls), 'responds'),
        ...unless(operations.some(makesCalls), 'calls', 'completes', 'callFails'),
        ...unless(limiter ?? operations.some((operation) => operation.limiter), 'limited'),
        ...absentTransitions(serviceMechanisms, mechanisms),
        ...unless(queue < UNLIMITED, 'full'),
        'down',
        'abortedInQueue',
        'abortedInProcessing',
        'abortedInCalls',
      ]
    },
  }
  const others = mechanisms.flatMap(({ diagrams }) => diagrams?.(system, node) ?? [])
  return [requests, ...others.map((diagram) => ({ ...diagram, scope }))]
}

/** Lists the transitions of a call diagram that the settings rule out, or that are too rare to draw. */
function listUnusedSteps({ edges, operations, spec }: Plan, index: number): readonly string[] {
  const plan = edges[index]!
  const retries = plan.attempts > 1
  const inherits = plan.passesDeadline && plan.from !== CLIENTS
  return [
    ...unless(plan.timeout < Infinity || inherits, 'timesOut'),
    ...unless(inherits, 'expired'),
    ...unless(retries, 'backsOff', 'retries'),
    ...unless(retries && inherits, 'tooLate'),
    ...unless(retries && plan.budget.rule !== 'none', 'overBudget'),
    ...unless(!plan.failsOnRateLimit && isRateLimited(operations[plan.operation]!.spec), 'rateLimited'),
    ...unless(plan.pool, 'waits', 'acquires', 'poolTimeout'),
    ...unless(spec.services[plan.to]!.maxConnections, 'refused'),
    ...unless(plan.pool && spec.services[plan.to]!.idleTimeout, 'reset'),
    ...unless(plan.cache?.coalesce, 'joins', 'shares', 'sharesFailure'),
    'aborted',
    'takesOver',
    'noReplica',
    'overLimit',
  ]
}

function edgeDiagrams(system: System, edge: Edge): readonly SystemDiagram[] {
  const { planOf, spec } = system
  const mechanisms = edgeMechanismsOf(spec, edge)
  const { index, scope } = edge
  const call: SystemDiagram = {
    key: edgeDiagramKey(edge, 'call'),
    tab: scope === 'traffic' ? edge.title : edge.lookupFor === undefined ? 'Calls' : 'Cache lookups',
    scope,
    highlight({ edges }, params) {
      const { backingOff, following, inFlight, suspended } = edges[index]!
      const { cache, pool } = planOf(params).edges[index]!
      const waits = {
        ...(pool && { waiting: suspended - following }),
        ...(cache?.coalesce && { following }),
      }
      return { current: [], population: { inFlight, backoff: backingOff, ...waits } }
    },
    labels(params) {
      const { attempts, timeout } = planOf(params).edges[index]!
      return {
        ...(timeout < Infinity && { timesOut: `after ${formatDuration(timeout)}` }),
        ...(attempts > 1 && { exhausted: `attempt ${attempts} of ${attempts}` }),
      }
    },
    omits: (params) => [...absentTransitions(edgeMechanisms, mechanisms), ...listUnusedSteps(planOf(params), index)],
  }
  const shown = (first: true | undefined): readonly SystemDiagram[] =>
    mechanisms
      .flatMap(({ diagrams, isShownFirst }) => (isShownFirst === first && diagrams?.(system, edge)) || [])
      .map((diagram) => ({ ...diagram, scope }))
  return [...shown(true), call, ...shown(undefined)]
}

/** Creates the system's status machine and the live state machines of every service and edge. */
export const createDiagrams = (system: System): readonly SystemDiagram[] => [
  { key: 'status', tab: 'Status', highlight: (world) => ({ current: [shownStatus(world)], since: world.statusSince }) },
  ...system.topology.services.flatMap((node) => serviceDiagrams(system, node)),
  ...system.topology.edges.flatMap((edge) => edgeDiagrams(system, edge)),
  ...system.topology.queues.map((node) => queueDiagram(system, node)),
]
