import { countByState } from '../../../contract/declare.ts'
import type { Diagram } from '../../../contract/lab.ts'
import type { Params } from '../../../contract/param.ts'
import { populationOf } from '../../../engines/cache/cache.ts'
import { topLevelState } from '../../../machine/machine.ts'
import { controllerDiagrams } from '../controllers/diagrams.ts'
import { isServing } from '../controllers/pool.ts'
import type { System } from '../model/system.ts'
import { CLIENTS, type Edge, type ServiceNode } from '../model/topology.ts'
import type { SystemWorld } from '../model/world.ts'
import { listBreakers } from '../policies/breaker.ts'
import { UNLIMITED } from '../spec/limits.ts'
import { edgeDiagramKey, serviceDiagramKey } from './parts.ts'

export type SystemDiagram = Diagram<Params, SystemWorld>

const unless = (isPossible: unknown, ...parts: readonly string[]): readonly string[] => (isPossible ? [] : parts)

/** Transitions that no supported breaker profile takes with the settings of the format. */
const unusedBreakerParts = ['renews', 'opensSlow', 'prolongs', 'givesUp', 'presumes', 'forces', 'disables', 'resets']
/** A cache-aside cache has no stale entries and does not refresh early. */
const unusedCacheParts = ['renews', 'keeps', 'replaces', 'staysOld', 'replaced', 'ages', 'graceEnds', 'dropsStale']

function serviceDiagrams({ parts, planOf, spec }: System, node: ServiceNode): readonly SystemDiagram[] {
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
      const { limiter, queue, shedding } = planOf(params).services[index]!
      return [
        ...(node.edges.length > 0 ? ['responds'] : ['calls', 'completes', 'callFails']),
        ...unless(limiter, 'limited'),
        ...unless(queue < UNLIMITED, 'full'),
        ...unless(shedding, 'shed'),
        'down',
        'abortedInQueue',
        'abortedInProcessing',
        'abortedInCalls',
      ]
    },
  }
  const codel: SystemDiagram = {
    key: serviceDiagramKey(node, 'codel'),
    tab: 'CoDel',
    scope,
    highlight({ services }) {
      const { codels, pool } = services[index]!
      const states = pool.replicas.filter(isServing).map(({ slot }) => codels[slot]?.state ?? 'below')
      return countByState(['below', 'above', 'dropping'], states)
    },
  }
  return [
    requests,
    ...(parts.services[index]!.codel ? [codel] : []),
    ...controllerDiagrams(node, spec.services[index]!),
  ]
}

function edgeDiagrams({ parts, planOf }: System, edge: Edge): readonly SystemDiagram[] {
  const { index, scope } = edge
  const breaker: SystemDiagram = {
    key: edgeDiagramKey(edge, 'breaker'),
    tab: 'Circuit breaker',
    scope,
    highlight(world) {
      const breakers = listBreakers(world, edge)
      const states = breakers.map((each) => each?.state ?? 'closed.monitoring')
      if (breakers.length !== 1) return countByState<string>(['closed', 'open', 'halfOpen'], states.map(topLevelState))
      return { current: states, ...(breakers[0] && { since: breakers[0].since }) }
    },
    omits: () => unusedBreakerParts,
  }
  const call: SystemDiagram = {
    key: edgeDiagramKey(edge, 'call'),
    tab: scope === 'traffic' ? edge.title : 'Calls',
    scope,
    highlight({ edges }) {
      const { backingOff, inFlight } = edges[index]!
      return { current: [], population: { inFlight, backoff: backingOff } }
    },
    omits(params) {
      const plan = planOf(params).edges[index]!
      const retries = plan.attempts > 1
      const inherits = plan.passesDeadline && edge.from !== CLIENTS
      return [
        ...unless(plan.cache, 'hit'),
        ...unless(plan.breaker, 'open'),
        ...unless(plan.timeout < Infinity || inherits, 'timesOut'),
        ...unless(inherits, 'expired'),
        ...unless(retries, 'backsOff', 'retries'),
        ...unless(retries && inherits, 'tooLate'),
        ...unless(retries && plan.budget.rule !== 'none', 'overBudget'),
        ...unless(!plan.failsOnRateLimit && planOf(params).services[plan.to]!.limiter, 'rateLimited'),
        'noReplica',
        'overLimit',
      ]
    },
  }
  const cache: SystemDiagram = {
    key: edgeDiagramKey(edge, 'cache'),
    tab: 'Cache entries',
    scope,
    highlight: ({ edges }) => ({ current: [], population: populationOf(edges[index]!.cache!) }),
    omits: () => unusedCacheParts,
  }
  const declared = parts.edges[index]!
  return [...(declared.breaker ? [breaker] : []), call, ...(declared.cache ? [cache] : [])]
}

/** Creates the system's status machine and the live state machines of every service and edge. */
export const createDiagrams = (system: System): readonly SystemDiagram[] => [
  { key: 'status', tab: 'Status', highlight: ({ status, statusSince }) => ({ current: [status], since: statusSince }) },
  ...system.topology.services.flatMap((node) => serviceDiagrams(system, node)),
  ...system.topology.edges.flatMap((edge) => edgeDiagrams(system, edge)),
]
