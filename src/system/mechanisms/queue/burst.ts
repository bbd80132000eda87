import type { Plan, QueuePlan } from '../../model/plan.ts'
import { listUpstreamEdges } from '../../model/symptoms.ts'
import type { SystemWorld } from '../../model/world.ts'
import { type QueueState, storedIn } from './state.ts'

// Records a burst of messages for the diagnosis, for as long as its backlog lasts.

/** A burst has drained once the queue holds no more than this share of it beyond its earlier level. */
const DRAINED = 0.1
/** A burst explains a backlog if it is at least this share of it. */
const MIN_SHARE = 0.25

/** Call this before the messages are published. */
export function noteBurst(state: QueueState, messages: number): void {
  const { burst } = state
  if (burst.messages === 0) burst.before = storedIn(state)
  burst.messages += messages
}

export function forgetDrainedBurst(state: QueueState): void {
  const { burst } = state
  if (storedIn(state) <= burst.before + DRAINED * burst.messages) burst.messages = 0
}

/** Finds a queue that still sends a service the work of a burst. */
export function findBurst({ messaging }: SystemWorld, plan: Plan, service: number): QueuePlan | undefined {
  return plan.queues.find(({ consumer, index }) => {
    const state = messaging.queues[index]!
    if (state.burst.messages === 0 || state.burst.messages < MIN_SHARE * storedIn(state)) return false
    return consumer === service || listUpstreamEdges(plan, service).some(({ from }) => from === consumer)
  })
}
