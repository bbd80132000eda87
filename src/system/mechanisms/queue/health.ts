import type { Millis } from '../../../base/units.ts'
import { operationLatency } from '../../model/expected.ts'
import { DEGRADED_FROM, type Status } from '../../model/machines/status.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'
import { type Broker, countLongWaits, countStuckDelivered, longestWaitIn } from './broker.ts'
import { measureLoad } from './load.ts'
import { noActivity, type QueueState, storedIn } from './state.ts'

/** A queue exists to absorb bursts, so no message is overdue sooner. */
const MIN_OVERDUE_AGE: Millis = 60_000
/** A message that has been delivered gets this many more visibility timeouts before it is overdue. */
const ALLOWED_TIMEOUTS = 3
/** At most this multiple of the usual age is added, so that a long visibility timeout cannot hide failed deliveries. */
const MAX_EXTENSION = 2
/** The weight that the latest deliveries keep when another ends. */
const FADING = 0.9
/** The recent outcomes span this many seconds, or mean gaps between messages if that is longer. */
const SPAN = { seconds: 10, gaps: 5 }
/** One lost message counts for most of that span. Failed deliveries are repeated, so it takes several of them. */
const MIN_LOST = 0.5
const MIN_FAILED = 3
/** Well below one half, which is the ratio when every message is delivered twice. */
const MIN_FAILED_RATIO = 0.25
/** The faded count of three failures in a row is just above this. */
const MIN_LATEST_FAILED = 2.5
/** The rate at which a backlog drains is judged after this wait, which is the shortest span of the recent outcomes. */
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

/** Whether an overload has lasted too long to be a burst, and messages wait for longer than they take. */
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
  // A failed message is excused for a while, unless it has no delivery left or the next one would probably fail too.
  const hopelessAfter = failsMostly(state) ? 1 : (queue.spec.maxDeliveries ?? Infinity)
  const limit = overdueAge(plan, queue, true)
  const longWaits = countLongWaits(broker, now - overdueAge(plan, queue, false))
  state.overdue = longWaits + countStuckDelivered(broker, now - limit, hopelessAfter)
  measureLoad(world, plan, queue)
  const waiting = fallsBehindForGood(state, plan, queue, now) ? broker.waiting - broker.returned.length : longWaits
  state.stranded =
    waiting + countStuckDelivered(broker, now - limit, hopelessAfter, limit - queue.spec.visibilityTimeout)
  state.status = classify(state, plan, queue, now)
  const kept = 1 - 1 / spanOf(broker, now)
  for (const key of Object.keys(recent) as (keyof typeof recent)[]) recent[key] *= kept
  const inFlight = storedIn(state) - broker.waiting - broker.invisible
  const isConserved = broker.published === state.processed + state.deadLettered + storedIn(state)
  if (!isConserved || inFlight < 0 || inFlight > state.running) world.violations.messages += 1
}
