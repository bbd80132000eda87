import { findFlushedCache } from '../../mechanisms/cache/server.ts'
import { outlastsTimeout } from '../../mechanisms/queue/describe.ts'
import { findRetries } from '../../mechanisms/retry/why.ts'
import type { Cause, CauseKind, LoadSource } from '../../model/diagnosis-state.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import { CLIENTS } from '../../model/topology.ts'
import type { SystemWorld } from '../../model/world.ts'

type Found = Omit<LoadSource, 'foundAt'>

export const loadKinds: readonly CauseKind[] = ['overloaded', 'outOfCpu', 'rateLimit']

/** Finds a queue on the path to an overloaded service whose deliveries outlast its visibility timeout. */
export const findRedelivering = (world: SystemWorld, plan: Plan, { kind, steps }: Cause): QueuePlan | undefined =>
  steps
    .map(({ from }) => plan.queues[from - plan.services.length])
    .find((queue) => kind === 'overloaded' && queue && outlastsTimeout(world.messaging.queues[queue.index]!))

/** Lists where the extra load behind a cause comes from. */
export function findLoadSources(world: SystemWorld, plan: Plan, cause: Cause): readonly Found[] {
  const { kind, node, steps } = cause
  if (kind === 'coldCache') {
    const origin = steps.find(({ effect, to }) => to === node && effect === 'misses')
    const call = origin && findFlushedCache(world, plan, origin.from)
    return call?.from === node ? [{ kind: 'misses', node, edge: call.index }] : []
  }
  if (!loadKinds.includes(kind)) return []
  const hasSpike = world.spike > 1 || plan.spec.traffic.some((_, source) => world.edges[source]!.spike > 1)
  const retries = findRetries(world, plan, node)
  const queue = findRedelivering(world, plan, cause)
  const found: readonly (Found | false | undefined)[] = [
    hasSpike && { kind: 'spike', node: CLIENTS },
    retries?.sustainsOverload && { kind: 'retries', node: retries.edge.from, edge: retries.edge.index },
    queue && { kind: 'redeliveries', node: plan.services.length + queue.index },
  ]
  return found.flatMap((source) => source || [])
}
