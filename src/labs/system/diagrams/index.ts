import type { Diagram } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { edgeMechanisms, edgeMechanismsOf, serviceMechanisms, serviceMechanismsOf } from '../mechanisms/index.ts'
import type { System } from '../model/system.ts'
import { CLIENTS, type Edge, type ServiceNode } from '../model/topology.ts'
import type { SystemWorld } from '../model/world.ts'
import { UNLIMITED } from '../spec/limits.ts'
import { isRateLimited } from '../spec/operations.ts'
import { edgeDiagramKey, serviceDiagramKey } from './parts.ts'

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
        ...unless(
          operations.some(({ edges }) => edges.length === 0),
          'responds',
        ),
        ...unless(node.edges.length > 0, 'calls', 'completes', 'callFails'),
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

function edgeDiagrams(system: System, edge: Edge): readonly SystemDiagram[] {
  const { planOf, spec } = system
  const mechanisms = edgeMechanismsOf(spec, edge)
  const { index, scope } = edge
  const isPooled = spec.services[edge.from]?.pools?.some(({ to }) => to === spec.services[edge.to]!.name)
  const call: SystemDiagram = {
    key: edgeDiagramKey(edge, 'call'),
    tab: scope === 'traffic' ? edge.title : 'Calls',
    scope,
    highlight({ edges }) {
      const { backingOff, inFlight, suspended } = edges[index]!
      return { current: [], population: { inFlight, backoff: backingOff, ...(isPooled && { waiting: suspended }) } }
    },
    omits(params) {
      const plan = planOf(params).edges[index]!
      const retries = plan.attempts > 1
      const inherits = plan.passesDeadline && edge.from !== CLIENTS
      return [
        ...absentTransitions(edgeMechanisms, mechanisms),
        ...unless(plan.timeout < Infinity || inherits, 'timesOut'),
        ...unless(inherits, 'expired'),
        ...unless(retries, 'backsOff', 'retries'),
        ...unless(retries && inherits, 'tooLate'),
        ...unless(retries && plan.budget.rule !== 'none', 'overBudget'),
        ...unless(
          !plan.failsOnRateLimit && isRateLimited(planOf(params).operations[plan.operation]!.spec),
          'rateLimited',
        ),
        ...unless(isPooled, 'waits', 'acquires', 'poolTimeout'),
        ...unless(spec.services[edge.to]!.maxConnections, 'refused'),
        ...unless(isPooled && spec.services[edge.to]!.idleTimeout, 'reset'),
        'noReplica',
        'overLimit',
      ]
    },
  }
  const shown = (first: true | undefined): readonly SystemDiagram[] =>
    mechanisms
      .flatMap(({ diagrams, isShownFirst }) => (isShownFirst === first && diagrams?.(system, edge)) || [])
      .map((diagram) => ({ ...diagram, scope }))
  return [...shown(true), call, ...shown(undefined)]
}

/** Creates the system's status machine and the live state machines of every service and edge. */
export const createDiagrams = (system: System): readonly SystemDiagram[] => [
  { key: 'status', tab: 'Status', highlight: ({ status, statusSince }) => ({ current: [status], since: statusSince }) },
  ...system.topology.services.flatMap((node) => serviceDiagrams(system, node)),
  ...system.topology.edges.flatMap((edge) => edgeDiagrams(system, edge)),
]
