import type { Millis } from '../../../../base/units.ts'
import { DEGRADED_FROM, type Status } from '../../diagrams/status-machine.ts'
import { operationLatency } from '../../model/expected.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { countLongWaits, countOldDelivered } from './broker.ts'
import { noActivity, type QueueState, storedIn } from './state.ts'

/** A queue exists to absorb bursts, so no message is overdue sooner. */
const MIN_OVERDUE_AGE: Millis = 60_000
/** A message that has been delivered gets this many more visibility timeouts before it is overdue. */
const ALLOWED_TIMEOUTS = 3
/** At most this multiple of the usual age is added, so that a long visibility timeout cannot hide failed deliveries. */
const MAX_EXTENSION = 2
/** The weight that the recent outcomes keep from one second to the next. */
const FADING = 0.9
/** One lost message counts for about seven seconds. Failed deliveries are repeated, so it takes several of them. */
const MIN_LOST = 0.5
const MIN_FAILED = 3
/** Well below one half, which is the ratio when every message is delivered twice. */
const MIN_FAILED_RATIO = 0.25

/** The age above which a message is overdue. It allows for a consumer that must start from zero replicas. */
export function overdueAge(plan: Plan, { consumer, operation, spec }: QueuePlan, wasDelivered: boolean): Millis {
  const { autoscaler, startupTime } = plan.services[consumer]!.spec
  const coldStart = autoscaler?.min === 0 ? autoscaler.period + startupTime : 0
  const wait = Math.max(MIN_OVERDUE_AGE, operationLatency(plan, operation).slow) + coldStart
  return wait + (wasDelivered ? Math.min(ALLOWED_TIMEOUTS * spec.visibilityTimeout, MAX_EXTENSION * wait) : 0)
}

/** Whether a noticeable part of the recent messages was dead-lettered or rejected. */
export const losesMessages = ({ recent: { lost, processed } }: QueueState): boolean =>
  lost >= MIN_LOST && lost >= DEGRADED_FROM * (lost + processed)

/** Whether many of the recent deliveries failed or outlasted the visibility timeout. */
export const failsDeliveries = ({ recent: { delivered, expired, failed } }: QueueState): boolean =>
  failed + expired >= MIN_FAILED && failed + expired >= MIN_FAILED_RATIO * delivered

function classify(state: QueueState, longestWait: Millis, now: Millis): Status {
  const hasTrouble = state.overdue > 0 || losesMessages(state)
  if (hasTrouble && now - state.lastProcessedAt > longestWait) return 'failing'
  return hasTrouble || failsDeliveries(state) ? 'degraded' : 'healthy'
}

/** Updates a queue's rates, overdue messages and status at the end of a second, and audits its counts. */
export function measureQueue(world: SystemWorld, plan: Plan, queue: QueuePlan, now: Millis): void {
  const state = world.messaging.queues[queue.index]!
  const { broker, recent } = state
  state.lastSecond = state.thisSecond
  state.thisSecond = noActivity()
  const longestWait = overdueAge(plan, queue, false)
  state.overdue =
    countLongWaits(broker, now - longestWait) + countOldDelivered(broker, now - overdueAge(plan, queue, true))
  state.status = classify(state, longestWait, now)
  for (const key of ['processed', 'lost', 'delivered', 'repeated', 'failed', 'expired'] as const) recent[key] *= FADING
  const inFlight = storedIn(state) - broker.waiting - broker.invisible
  const isConserved = broker.published === state.processed + state.deadLettered + storedIn(state)
  if (!isConserved || inFlight < 0 || inFlight > state.running) world.violations.messages += 1
}
