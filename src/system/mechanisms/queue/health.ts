import type { Millis } from '../../../base/units.ts'
import { operationLatency } from '../../model/expected.ts'
import { DEGRADED_FROM, type Status } from '../../model/machines/status.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { type Broker, countLongWaits, countStuckDelivered, longestWaitIn } from './broker.ts'
import { forgetDrainedBurst } from './burst.ts'
import { measureLoad } from './load.ts'
import { noActivity, type QueueState, storedIn } from './state.ts'

/** The minimum age at which a message is overdue. It is generous because queues are meant to absorb bursts. */
const MIN_OVERDUE_AGE: Millis = 60_000
/** A message that has been delivered gets this many more visibility timeouts before it is overdue. */
const ALLOWED_TIMEOUTS = 3
/** Caps that extension at this multiple of the base overdue age, so a long visibility timeout cannot mask failures. */
const MAX_EXTENSION = 2
/** The decay factor applied to `QueueState.latest` each time a delivery ends. */
const FADING = 0.9
/** The time constant of `QueueState.recent`: the longer of `seconds` and `gaps` mean inter-arrival times. */
const SPAN = { seconds: 10, gaps: 5 }
/**
 * Thresholds for the decayed counts. One lost message stays above `MIN_LOST` for most of `SPAN`. `MIN_FAILED` is higher
 * because failed deliveries are retried.
 */
const MIN_LOST = 0.5
const MIN_FAILED = 3
/** The failure ratio that degrades a queue. It is well below 0.5, the ratio if every message needs two deliveries. */
const MIN_FAILED_RATIO = 0.25
/** Three consecutive failures give a decayed count of 2.71, just above this threshold. */
const MIN_LATEST_FAILED = 2.5
/** A backlog's drain rate is assessed only after a message has waited this long, which matches `SPAN.seconds`. */
const MIN_BACKLOG_WAIT: Millis = 10_000

const spanOf = ({ published }: Broker, now: Millis): number =>
  Math.max(SPAN.seconds, (SPAN.gaps * now) / 1000 / Math.max(SPAN.gaps, published))

/** The time that a consumer needs to start from zero replicas. */
function coldStart(plan: Plan, { consumer }: QueuePlan): Millis {
  const { autoscaler, startupTime } = plan.services[consumer]!.spec
  return autoscaler?.min === 0 ? autoscaler.period + startupTime : 0
}

/** The age above which a message is overdue. It allows for a consumer that must start from zero replicas. */
export function overdueAge(plan: Plan, queue: QueuePlan, wasDelivered: boolean): Millis {
  const { operation, spec } = queue
  const wait = Math.max(MIN_OVERDUE_AGE, operationLatency(plan, operation).slow) + coldStart(plan, queue)
  return wait + (wasDelivered ? Math.min(ALLOWED_TIMEOUTS * spec.visibilityTimeout, MAX_EXTENSION * wait) : 0)
}

/** Whether a noticeable part of the recent messages was dead-lettered or rejected. */
export const losesMessages = ({ recent: { lost, processed } }: QueueState): boolean =>
  lost >= MIN_LOST && lost >= DEGRADED_FROM * (lost + processed)

/** Whether a noticeable part of the recent jobs was killed. A killed job counts until it is delivered again. */
export function killsJobs({ broker, killed, recent, wasLastKilled }: QueueState): boolean {
  const count = Math.max(recent.killed, wasLastKilled ? Math.min(killed, broker.invisible) : 0)
  return count >= MIN_LOST && count >= DEGRADED_FROM * (count + recent.processed)
}

/** Whether many of the recent deliveries failed or outlasted the visibility timeout. */
export const failsDeliveries = ({ recent: { delivered, expired, failed } }: QueueState): boolean =>
  failed + expired >= MIN_FAILED && failed + expired >= MIN_FAILED_RATIO * delivered

/** Counts the end of a delivery. */
export function noteDelivery({ latest }: QueueState, hasSucceeded: boolean): void {
  latest.ended = latest.ended * FADING + 1
  latest.failed = latest.failed * FADING + Number(!hasSucceeded)
}

/** Whether most of the latest deliveries failed, so that another delivery is unlikely to help. */
const failsMostly = ({ latest: { ended, failed } }: QueueState): boolean =>
  failed >= MIN_LATEST_FAILED && failed >= ended / 2

/** Whether a message published now would become overdue at the recent rate of deliveries. */
function fallsBehind({ broker, recent }: QueueState, plan: Plan, queue: QueuePlan, now: Millis): boolean {
  const usualWait = Math.max(MIN_BACKLOG_WAIT, operationLatency(plan, queue.operation).slow) + coldStart(plan, queue)
  const perSecond = recent.delivered / spanOf(broker, now)
  return longestWaitIn(broker, now) > usualWait && broker.waiting * 1000 > perSecond * overdueAge(plan, queue, false)
}

/** Whether an overload has lasted too long to be a burst, and the queueing delay exceeds the processing time. */
function fallsBehindForGood(state: QueueState, plan: Plan, queue: QueuePlan, now: Millis): boolean {
  const { usual } = operationLatency(plan, queue.operation)
  return (
    1000 * state.overloadedSeconds > Math.max(MIN_OVERDUE_AGE, usual) &&
    longestWaitIn(state.broker, now) > Math.max(MIN_BACKLOG_WAIT, usual) + coldStart(plan, queue)
  )
}

function classify(state: QueueState, plan: Plan, queue: QueuePlan, now: Millis): Status {
  const hasTrouble = state.overdue > 0 || losesMessages(state)
  if (hasTrouble && now - state.lastProcessedAt > overdueAge(plan, queue, false)) return 'failing'
  const isBehind = state.stranded > 0 || fallsBehind(state, plan, queue, now)
  return hasTrouble || isBehind || failsDeliveries(state) || killsJobs(state) ? 'degraded' : 'healthy'
}

/** Updates a queue's rates, overdue messages and status at the end of a second, and audits its counts. */
export function measureQueue(world: SystemWorld, plan: Plan, queue: QueuePlan, now: Millis): void {
  const state = world.messaging.queues[queue.index]!
  const { broker, recent } = state
  state.lastSecond = state.thisSecond
  state.thisSecond = noActivity()
  // A failed message is overdue immediately if it has no deliveries left or its redelivery would probably fail too.
  const hopelessAfter = failsMostly(state) ? 1 : (queue.spec.maxDeliveries ?? Infinity)
  const limit = overdueAge(plan, queue, true)
  const longWaits = countLongWaits(broker, now - overdueAge(plan, queue, false))
  state.overdue = longWaits + countStuckDelivered(broker, now - limit, hopelessAfter)
  measureLoad(world, plan, queue)
  const waiting = fallsBehindForGood(state, plan, queue, now) ? broker.waiting - broker.returned.length : longWaits
  state.stranded =
    waiting + countStuckDelivered(broker, now - limit, hopelessAfter, limit - queue.spec.visibilityTimeout)
  state.status = classify(state, plan, queue, now)
  forgetDrainedBurst(state)
  const kept = 1 - 1 / spanOf(broker, now)
  for (const key of Object.keys(recent) as (keyof typeof recent)[]) recent[key] *= kept
  const inFlight = storedIn(state) - broker.waiting - broker.invisible
  const isConserved = broker.published === state.processed + state.deadLettered + storedIn(state)
  if (!isConserved || inFlight < 0 || inFlight > state.running) world.violations.messages += 1
}
