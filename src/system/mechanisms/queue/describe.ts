import { formatCount, formatDuration, formatNumber, formatPercent, type Millis } from '../../../base/units.ts'
import { countReplicas } from '../../model/controllers/pool.ts'
import type { CauseKind } from '../../model/diagnosis-state.ts'
import type { QueueEvent } from '../../model/events.ts'
import { operationLatency } from '../../model/expected.ts'
import { isDown } from '../../model/harm.ts'
import type { Plan, QueuePlan } from '../../model/plan.ts'
import { plainTitle } from '../../model/titles.ts'
import type { QueueNode } from '../../model/topology.ts'
import type { SystemWorld } from '../../model/world.ts'
import { longestWaitIn } from './broker.ts'
import { failsDeliveries, losesMessages } from './health.ts'
import { isConsuming, type QueueState, storedIn, sumQueues } from './state.ts'

// The sentences about queues that captions and the Why panel share.

/** A backlog is worth mentioning once its oldest message has waited this long. */
const LONG_WAIT: Millis = 5000
/** Expired deliveries are reported once they are at least this fraction of the recent deliveries. */
const MIN_EXPIRED_RATIO = 0.2

/** Whether a queue's first message has waited for longer than ordinary queueing explains. */
export const waitsLong = ({ broker }: QueueState, plan: Plan, { operation }: QueuePlan, now: Millis): boolean =>
  broker.waiting > 0 && longestWaitIn(broker, now) >= Math.max(LONG_WAIT, operationLatency(plan, operation).slow)

/** Lists the queues that do not keep up, worst first. */
export function listTroubledQueues({ ledgers, messaging }: SystemWorld, plan: Plan, now: Millis): readonly QueuePlan[] {
  const { queues, spec } = plan
  function severity(queue: QueuePlan): number {
    const state = messaging.queues[queue.index]!
    const isStuck = state.running === 0 && longestWaitIn(state.broker, now) >= LONG_WAIT
    const hasSymptom =
      isStuck || waitsLong(state, plan, queue, now) || isDown(ledgers[spec.traffic.length + queue.index]!)
    return 2 * ['healthy', 'degraded', 'failing'].indexOf(state.status) + Number(hasSymptom)
  }
  return queues.filter((queue) => severity(queue) > 0).toSorted((a, b) => severity(b) - severity(a))
}

/** Whether the visibility timeout expired during a large part of the recent deliveries. */
export const outlastsTimeout = ({ recent: { delivered, expired } }: QueueState): boolean =>
  expired >= 1 && expired >= MIN_EXPIRED_RATIO * delivered

/** Whether failed deliveries hide messages until they are overdue. */
export const hidesTooLong = ({ broker, stranded }: QueueState): boolean => stranded > 0 && broker.invisible > 0

/** The ratio of recent deliveries that were not their message's first, or 0 if there were hardly any. */
export const repeatRatio = ({ recent: { delivered, repeated } }: QueueState): number =>
  repeated >= 1 ? repeated / delivered : 0

/** Returns what prevents a queue's messages from being delivered, other than all workers being busy. */
export function findObstacle(
  world: SystemWorld,
  queue: QueuePlan,
): 'partitions' | 'scaledToZero' | 'noReplica' | undefined {
  const { pool, workload } = world.services[queue.consumer]!
  if (workload.desired === 0) return 'scaledToZero'
  if (countReplicas(pool, isConsuming) === 0) return 'noReplica'
  return world.messaging.queues[queue.index]!.running >= (queue.spec.partitions ?? Infinity) ? 'partitions' : undefined
}

const describeInvisible = (count: number): string =>
  `Failed deliveries hide ${formatCount(count, 'messages')} until the visibility timeout expires.`

/** Whether a queue still accepts messages while its consumer has no replica. */
function isGrowing(world: SystemWorld, queue: QueuePlan): boolean {
  const state = world.messaging.queues[queue.index]!
  const isFilling = state.lastSecond.published > 0 && storedIn(state) < (queue.spec.capacity ?? Infinity)
  return isFilling && state.broker.waiting > 0 && findObstacle(world, queue) === 'noReplica'
}

function describeState(world: SystemWorld, queue: QueuePlan, now: Millis): string {
  const state = world.messaging.queues[queue.index]!
  const name = plainTitle(queue)
  const { broker, deadLettered, dropped, lastRejectedAt, overdue, recent } = state
  if (losesMessages(state))
    return now - lastRejectedAt < LONG_WAIT && dropped > 0
      ? `**Queue ${name} is full** and has rejected ${formatCount(dropped, 'messages')}.`
      : `**Queue ${name} has dead-lettered ${formatCount(deadLettered, 'messages')}.**`
  const wait = longestWaitIn(state.broker, now)
  const backlog = `${isGrowing(world, queue) ? 'growing ' : ''}backlog of ${formatCount(broker.waiting, 'messages')}`
  if (wait >= LONG_WAIT && (overdue > 0 || !hidesTooLong(state)))
    return `**Queue ${name} has a ${backlog}**, and the first has waited ${formatDuration(wait)}.`
  const duplicates = formatCount(state.duplicates, 'duplicates')
  if (recent.duplicates >= 1 && recent.duplicates >= recent.failed)
    return `**Queue ${name} has had ${duplicates}** among ${formatCount(broker.published, 'messages')}.`
  if (failsDeliveries(state))
    return `**Many deliveries of queue ${name} ${recent.failed > recent.expired ? 'fail' : 'are not acknowledged in time'}.**`
  if (overdue > 0) return `**Queue ${name} has ${formatCount(overdue, 'overdue messages')}.**`
  return state.stranded > 0
    ? `**Queue ${name} has ${formatCount(state.stranded, 'messages')} that will be overdue.**`
    : `**Queue ${name} has recently lost work.**`
}

const describePartitions = (queue: QueuePlan): string =>
  `The partitions of ${plainTitle(queue)} allow only ${formatNumber(queue.spec.partitions!)} at a time.`

function describeVisibility(state: QueueState): readonly string[] {
  const repeats = repeatRatio(state)
  const share = repeats > 0 ? `, and ${formatPercent(repeats)} are repeats` : ''
  return [
    ...(hidesTooLong(state) ? [describeInvisible(state.broker.invisible)] : []),
    ...(outlastsTimeout(state) ? [`Deliveries outlast the visibility timeout${share}.`] : []),
  ]
}

/** Describes a setting of a queue that the diagnosis names as a cause, in the words of `describeQueues`. */
export const describeQueueCause = (world: SystemWorld, queue: QueuePlan, kind: CauseKind): string | undefined =>
  kind === 'partitions' ? describePartitions(queue) : describeVisibility(world.messaging.queues[queue.index]!).at(-1)

/** Says what is wrong with a queue, and which of its own mechanisms contributes. */
function describeQueue(world: SystemWorld, plan: Plan, queue: QueuePlan, now: Millis): readonly string[] {
  const state = world.messaging.queues[queue.index]!
  const consumer = plainTitle(plan.services[queue.consumer]!)
  const obstacle = state.broker.waiting > 0 ? findObstacle(world, queue) : undefined
  const sentences = [
    describeState(world, queue, now),
    obstacle === 'partitions' && describePartitions(queue),
    obstacle === 'scaledToZero' && `Service ${consumer} is scaled to zero until its autoscaler next looks.`,
    ...describeVisibility(state),
  ]
  return sentences.filter((text) => text !== false)
}

/** Describes the first of the troubled queues in full and the second briefly, and counts the others. */
export function describeQueues(
  world: SystemWorld,
  plan: Plan,
  troubled: readonly QueuePlan[],
  now: Millis,
): readonly string[] {
  const [first, second, ...others] = troubled
  const sentences = [
    ...(first ? describeQueue(world, plan, first, now) : []),
    second && describeState(world, second, now),
    others.length > 0 &&
      `${formatNumber(others.length)} more ${others.length === 1 ? 'queue does' : 'queues do'} not keep up.`,
  ]
  return sentences.filter((text) => typeof text === 'string')
}

/** Names a growing backlog that is too recent for `describeQueues` to report. */
export function describeGrowth(world: SystemWorld, { queues }: Plan, now: Millis): string | undefined {
  const growing = queues.find(
    (queue) => isGrowing(world, queue) && longestWaitIn(world.messaging.queues[queue.index]!.broker, now) < LONG_WAIT,
  )
  return growing && `The backlog of ${plainTitle(growing)} is growing.`
}

/** Summarises a system that has no clients, while its queues keep up. */
export function summarizeQueues({ messaging }: SystemWorld): string {
  const processed = sumQueues(messaging, (queue) => queue.processed)
  const waiting = sumQueues(messaging, ({ broker }) => broker.waiting)
  const invisible = sumQueues(messaging, ({ broker }) => broker.invisible)
  const inFlight = sumQueues(messaging, storedIn) - waiting - invisible
  const stored = `${formatNumber(inFlight)} in flight and ${formatNumber(waiting)} waiting`
  const hidden = invisible > 0 ? ` ${describeInvisible(invisible)}` : ''
  return `**${formatCount(processed, 'messages')} processed** so far, with ${stored}.${hidden}`
}

/** Describes an event for the log. `service` is the title of the event's service, if it has one. */
export function describeQueueEvent(queues: readonly QueueNode[], service: string, event: QueueEvent): string {
  switch (event.type) {
    case 'publish':
      return `${queues[event.queue]!.title}: A message arrived`
    case 'burst':
      return `${queues[event.queue]!.title}: ${formatCount(event.messages, 'messages')} arrived at once`
    case 'poll':
      return `${service}: Free workers looked for messages`
    case 'expire':
      return `${queues[event.queue]!.title}: The visibility timer fired`
  }
}
