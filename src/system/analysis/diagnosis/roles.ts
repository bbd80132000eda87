import { countBreakers } from '../../mechanisms/breaker/policy.ts'
import type { CausalStep, Cause, LoadSource } from '../../model/diagnosis-state.ts'
import type { Plan } from '../../model/plan.ts'
import { findCrowdingOperation, findCrowdingQueue } from '../../model/symptoms.ts'
import type { SystemWorld } from '../../model/world.ts'
import { findTrigger, listCauses } from './index.ts'
import { causeWordings } from './kinds.ts'
import { isDrainedBurst } from './load-sources.ts'
import { listWorstSteps } from './worst-steps.ts'

/** The part that a node or call plays in the current failure. Its kind changes at most once per second. */
export interface IncidentRole {
  readonly kind: 'cause' | 'victim' | 'fine'
  /** For a cause, its reason ("overloaded"). For a node that is a victim, its symptom ("waiting for database"). */
  readonly text: string
}

export const FINE: IncidentRole = { kind: 'fine', text: '' }

const STARTED_HERE = 'started here'

const sufferings: Readonly<Record<CausalStep['effect'], (title: string) => string>> = {
  waits: (title) => `waiting for ${title}`,
  errors: (title) => `errors from ${title}`,
  unreachable: (title) => `cannot reach ${title}`,
  misses: () => 'overloaded by cache misses',
  connections: (title) => `connections held by ${title}`,
}

const loadLabels: Readonly<Record<LoadSource['kind'], string>> = {
  spike: 'traffic spike',
  burst: 'message burst',
  retries: 'retry storm',
  redeliveries: 'redeliveries',
  misses: 'cache misses',
}

function describeReason(world: SystemWorld, plan: Plan, { kind, node }: Cause): string {
  const replicas = kind === 'crashed' ? world.services[node]!.pool.replicas : []
  if (replicas.some(({ ready }) => ready) && replicas.some(({ phase }) => phase === 'crashed'))
    return 'replicas crashed'
  if (kind === 'slow' && world.diagnosis.services[node]!.isWarming && world.services[node]!.slowdown === 1)
    return 'warming up'
  const crowding =
    kind === 'overloaded' && (findCrowdingQueue(world, plan, node)?.queue ?? findCrowdingOperation(world, plan, node))
  return crowding ? `overloaded by ${crowding.name}` : causeWordings[kind][0]
}

/** A step's effect rests on the last few seconds, but a caller stops waiting as soon as all of its breakers open. */
function describeSymptom(world: SystemWorld, plan: Plan, { edge = -1, effect, to }: CausalStep): string {
  const { title } = plan.services[to] ?? plan.queues[to - plan.services.length]!
  const call = plan.edges[edge]
  const breakers = call?.breaker && countBreakers(world, call)
  const isRejecting = breakers && breakers.total > 0 && breakers.open + breakers.halfOpen === breakers.total
  return isRejecting ? `rejecting calls to ${title}` : sufferings[effect](title)
}

/** The roles of the nodes and calls that are not fine, by index. */
export interface IncidentRoles {
  readonly nodes: ReadonlyMap<number, IncidentRole>
  readonly calls: ReadonlyMap<number, IncidentRole>
}

export function assignRoles(world: SystemWorld, plan: Plan): IncidentRoles {
  const nodes = new Map<number, IncidentRole>()
  const calls = new Map<number, IncidentRole>()
  const causes = listCauses(world)
  const steps = causes.flatMap((cause) => cause.steps)
  for (const step of listWorstSteps(world, plan, steps))
    nodes.set(step.from, { kind: 'victim', text: describeSymptom(world, plan, step) })
  for (const { edge } of steps) if (edge !== undefined) calls.set(edge, { kind: 'victim', text: '' })
  for (const source of causes.length > 0 ? world.diagnosis.loadSources : []) {
    const { edge, kind, node } = source
    const role: IncidentRole = { kind: 'cause', text: isDrainedBurst(world, source) ? STARTED_HERE : loadLabels[kind] }
    if (edge === undefined) nodes.set(node, role)
    else calls.set(edge, role)
  }
  const trigger = findTrigger(world)
  for (const cause of trigger ? [trigger, ...causes] : causes) {
    const role: IncidentRole = {
      kind: 'cause',
      text: cause === trigger ? STARTED_HERE : describeReason(world, plan, cause),
    }
    if (cause.edge === undefined) nodes.set(cause.node, role)
    else calls.set(cause.edge, role)
  }
  return { nodes, calls }
}
