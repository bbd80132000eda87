import { findFlushedCache } from '../../mechanisms/cache/server.ts'
import { findBurst } from '../../mechanisms/queue/burst.ts'
import { outlastsTimeout } from '../../mechanisms/queue/describe.ts'
import { findRetries } from '../../mechanisms/retry/why.ts'
import type { Cause, CauseKind, LoadSource } from '../../model/diagnosis-state.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import { CLIENTS } from '../../model/topology.ts'
import type { SystemWorld } from '../../model/world.ts'
import { MIN_SHARE } from './faults.ts'

type Found = Omit<LoadSource, 'foundAt'>

export const loadKinds: readonly CauseKind[] = ['overloaded', 'outOfCpu', 'rateLimit']

/** Finds a queue on the path to an overloaded service whose deliveries outlast its visibility timeout. */
export const findRedelivering = (world: SystemWorld, plan: Plan, { kind, steps }: Cause): QueuePlan | undefined =>
  steps
    .map(({ from }) => plan.queues[from - plan.services.length])
    .find((queue) => kind === 'overloaded' && queue && outlastsTimeout(world.messaging.queues[queue.index]!))

/** Whether a service's errors are those that a queue's own messages cause, and not those of a fault. */
const isPoisoned = (world: SystemWorld, plan: Plan, { consumer, operation }: QueuePlan, service: number): boolean =>
  consumer === service &&
  plan.operations[operation]!.errorRate >= MIN_SHARE &&
  world.services[service]!.injectedErrorRate === 0

/** Whether a source is a burst whose own messages have been processed. */
export const isDrainedBurst = ({ messaging, services }: SystemWorld, { kind, node }: Found): boolean =>
  kind === 'burst' && messaging.queues[node - services.length]!.burst.messages === 0

/** Lists where the extra load behind a cause comes from. */
export function findLoadSources(world: SystemWorld, plan: Plan, cause: Cause): readonly Found[] {
  const { kind, node, steps } = cause
  if (kind === 'coldCache') {
    const origin = steps.find(({ effect, to }) => to === node && effect === 'misses')
    const call = origin && findFlushedCache(world, plan, origin.from)
    return call?.from === node ? [{ kind: 'misses', node, edge: call.index }] : []
  }
  const flooded = findBurst(world, plan, node)
  const burst: Found | undefined = flooded && { kind: 'burst', node: plan.services.length + flooded.index }
  if (kind === 'errors') return burst && isPoisoned(world, plan, flooded!, node) ? [burst] : []
  if (!loadKinds.includes(kind)) return []
  const hasSpike = world.spike > 1 || plan.spec.traffic.some((_, source) => world.edges[source]!.spike > 1)
  const retries = findRetries(world, plan, node)
  const queue = findRedelivering(world, plan, cause)
  const found: readonly (Found | false | undefined)[] = [
    hasSpike && { kind: 'spike', node: CLIENTS },
    burst,
    retries?.sustainsOverload && { kind: 'retries', node: retries.edge.from, edge: retries.edge.index },
    queue && { kind: 'redeliveries', node: plan.services.length + queue.index },
  ]
  return found.flatMap((source) => source || [])
}
