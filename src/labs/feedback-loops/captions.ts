import { formatCount, formatDuration, formatEventTime, formatNumber, formatQuantity } from '../../base/units.ts'
import { type CaptionOf, defineCaption, defineResponse, inPast, joinCaptions } from '../../contract/caption.ts'
import { createExplainers, type Reasoning } from '../../contract/explanation.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { isRecentFailure } from '../../kits/failure-notice.ts'
import { describeRequestEvent } from '../../kits/requests/probes.ts'
import { partRegistry } from './diagrams/parts.ts'
import {
  backlogSeconds,
  counterIncrease,
  type FeedbackEvent,
  type FeedbackWorld,
  NOMINAL_CAPACITY,
} from './model/index.ts'
import type { params } from './params.ts'
import { EVALUATIONS_PER_SECOND, isStarved } from './probes.ts'
import { formatWork } from './view/format.ts'

type FeedbackRunState = RunState<typeof params, FeedbackWorld>

const { call, condition: health } = partRegistry.parts
const { defineEvent, explainCaption } = createExplainers<typeof params, FeedbackWorld, FeedbackEvent>()

const paused = defineCaption<Readonly<{ isCollapsed: boolean; hasErrors: boolean }>, 'paused'>(
  'paused',
  ({ isCollapsed }) => (isCollapsed ? 'failed' : 'caution'),
  ({ hasErrors }) =>
    `The service is **paused**${hasErrors ? ', and recent requests have not succeeded' : ': requests queue'}.`,
)

const steady = defineCaption('steady', 'fine', () => 'The queue is short, so the service **responds in time**.')

const throttling = defineResponse('throttling', 'caution', () => 'Clients are throttling requests.')

const retrying = defineCaption('retrying', 'caution', () => 'Some responses are errors, and their retries add load.')

const outpaced = defineCaption('outpaced', 'caution', () => 'New requests exceed its capacity.')

const justFailed = defineCaption('justFailed', 'caution', () => 'Some requests have just failed.')

/** It gives no error rate, because the failures may be due to an earlier one. */
const erring = defineCaption<{ readonly isCollapsed: boolean }, 'erring'>(
  'erring',
  ({ isCollapsed }) => (isCollapsed ? 'failed' : 'caution'),
  () => 'Requests failed because the service **returned errors**.',
)

/** Attempts and the retries among them are those of the last second. `excess` names what exceeds the capacity. */
export type Load = Numbers<'attempts' | 'retries' | 'capacity'> & {
  /**
   * `setting` means that the configured arrival rate exceeds the capacity, although the last second's requests did not.
   */
  readonly excess: 'retries' | 'demand' | 'setting' | undefined
}

function describeLoad({ attempts, capacity, excess }: Load): string {
  if (excess === 'setting') return `The **arrival rate** exceeds the capacity of ${formatNumber(Math.round(capacity))}.`
  if (!excess) return 'The load now lets **the queue drain**.'
  if (excess === 'retries') return '**Only the retries** keep the service overloaded.'
  return `**${formatCount(attempts, 'attempts')} per second** exceed the capacity of ${formatNumber(Math.round(capacity))}.`
}

const strained = defineCaption('strained', 'caution', (load: Load & { readonly hasBacklog: boolean }) =>
  load.hasBacklog ? `Requests wait in the queue. ${describeLoad(load)}` : 'The queue is **empty**.',
)

/**
 * A collapse counts successes, so the other requests may have failed or may still be waiting for a retry. Once the load
 * fits, the states change too quickly to read, so that sentence is in the past tense.
 */
export const collapsed = inPast(
  defineCaption(
    'collapsed',
    'failed',
    (load: Load & Readonly<Record<'retriesAll' | 'isStarved' | 'hadQueue', boolean>>) => {
      const harm = load.retriesAll ? 'Attempts timed out and were retried' : 'Most recent requests did not succeed'
      if (load.isStarved) return `${harm}. The queue is empty, but clients still **throttle** most requests.`
      if (load.excess) return `${harm}. ${describeLoad(load)}`
      return `${harm}, ${load.hadQueue ? 'but the queue **began to drain**' : 'although the queue was **short**'}.`
    },
  ),
  (load) => !load.isStarved && !load.excess,
)

type Notice = CaptionOf<typeof justFailed | typeof outpaced | typeof retrying | typeof throttling>

export type FeedbackStatus =
  Notice | CaptionOf<typeof collapsed | typeof erring | typeof paused | typeof steady | typeof strained>

function measureLoad({ params: { arrivalRate }, world }: FeedbackRunState): Load {
  const rate = (counter: 'users' | 'repeated' | 'held'): number =>
    counterIncrease(world, counter, EVALUATIONS_PER_SECOND)
  const { capacity } = world
  const retries = rate('repeated')
  const requests = rate('users') - rate('held')
  const attempts = requests + retries
  const load = { attempts, retries, capacity }
  const limit = Math.round(capacity)
  if (requests > limit) return { ...load, excess: 'demand' }
  // Arrivals are random, so one second's requests can fit the capacity although the arrival rate does not. That still
  // counts as overload, unless throttling is holding requests back.
  if (arrivalRate > limit && rate('held') === 0) return { ...load, excess: 'setting' }
  return { ...load, excess: attempts > limit ? 'retries' : undefined }
}

/** Says whether the service keeps up with the attempts of the last second. */
export function status(run: FeedbackRunState): FeedbackStatus {
  const { last, latest, now, world } = run
  const { errors, timeout } = run.params
  const isRecent = (time: number): boolean => isRecentFailure(now - time)
  const isCollapsed = world.state === 'collapsed'
  if (now < world.resumeAt)
    return paused({ isCollapsed, hasErrors: isCollapsed && isRecent(world.erredAt) }, latest(call.sends, call.again))
  const isOverloaded =
    backlogSeconds(world) * 1000 > timeout / 2 || isRecent(last(call.expires)) || isRecent(world.rejectedAt)
  if (errors > 0 && isRecent(world.erredAt) && !isOverloaded && isRecent(last(call.leaves)))
    return erring({ isCollapsed }, latest(call.leaves))
  if (world.state === 'steady') return joinCaptions(steady({}, latest(call.answers)), findNotice(run))
  const load = measureLoad(run)
  if (world.state === 'strained')
    return strained({ ...load, hasBacklog: backlogSeconds(world) > 0 }, latest(health.strains, health.recovers))
  const retriesAll = isRecent(last(call.expires)) && !isRecent(last(call.leaves)) && !isRecent(last(call.holds))
  const caption = collapsed(
    { ...load, retriesAll, isStarved: isStarved(world), hadQueue: isOverloaded },
    latest(call.leaves, call.holds, health.collapses),
  )
  // The queue can empty and refill within a second. Keep one variant, so that the caption does not flicker between
  // them.
  return caption.isPast ? { ...caption, variant: 'draining' } : caption
}

/** A short queue does not mean that every request succeeds. */
function findNotice({
  last,
  latest,
  now,
  params: { arrivalRate, late, waiting },
  world,
}: FeedbackRunState): Notice | undefined {
  const isRecent = (part: number): boolean => isRecentFailure(now - last(part), arrivalRate)
  if (isRecent(call.holds)) return throttling({}, latest(call.holds))
  if (isRecentFailure(now - world.erredAt) && isRecent(call.again)) return retrying({}, latest(call.fails))
  if (isRecent(call.leaves)) return justFailed({}, latest(call.leaves))
  // Added capacity or a concurrency limit closes the gap before a queue builds up.
  return arrivalRate > world.capacity && waiting !== 'added' && late !== 'limit'
    ? outpaced({}, latest(call.answers))
    : undefined
}

/**
 * Lists what the last second's counts and the recorded failures show to have loaded the service or failed its attempts.
 */
function listCauses(run: FeedbackRunState): Reasoning<typeof params>['causes'] {
  const { now, world } = run
  const { attempts, capacity, retries } = measureLoad(run)
  return [
    capacity < NOMINAL_CAPACITY
      ? {
          blames: [{ setting: 'waiting', harmless: 'fixed' }],
          text:
            `Capacity feedback cut the capacity from ${NOMINAL_CAPACITY} ` +
            `to ${Math.round(capacity)} per second as the queue grew.`,
        }
      : undefined,
    attempts - retries > NOMINAL_CAPACITY
      ? {
          blames: [{ setting: 'arrivalRate', harmless: NOMINAL_CAPACITY / 5 }, { act: 'surge' }],
          text:
            `New requests alone reached the service at ${formatQuantity(attempts - retries, '/s')} in the last second, ` +
            `above the normal capacity of ${formatQuantity(NOMINAL_CAPACITY, '/s')}.`,
        }
      : undefined,
    retries > 0 && attempts > capacity
      ? {
          blames: [{ setting: 'tries', harmless: 0 }],
          text:
            `Retries refilled the queue: they were ${formatNumber(retries)} ` +
            `of the last second’s ${formatCount(attempts, 'attempts')}.`,
        }
      : undefined,
    isRecentFailure(now - world.erredAt)
      ? { blames: [{ setting: 'errors', harmless: 0 }], text: 'The service returned errors at random.' }
      : undefined,
    world.resumeAt >= 0 && world.resumeAt <= now
      ? {
          blames: [{ act: 'pause' }],
          text: `Requests piled up during a pause, which ended at ${formatEventTime(world.resumeAt)}.`,
        }
      : undefined,
  ]
}

const formatBacklog = ({ world }: FeedbackRunState): string => `${formatWork(backlogSeconds(world) * 1000)} of work`

/** Compares the queue with the limits that fail an attempt. */
function describeQueue(run: FeedbackRunState): string {
  const { now, world } = run
  const { late, room, timeout } = run.params
  const queue = `The queue holds ${formatBacklog(run)}`
  if (backlogSeconds(world) * 1000 > timeout)
    return `${queue}, but clients wait only ${formatDuration(timeout)}, so the service works on requests that have timed out.`
  if (isRecentFailure(now - run.last(call.holds)))
    return (
      `${queue}, and clients throttle requests ` +
      (late === 'limit' ? 'above their concurrency limit.' : 'because recent ones failed.')
    )
  return isRecentFailure(now - world.rejectedAt)
    ? `${queue}, and rejects attempts beyond its capacity of ${formatNumber(room)}.`
    : `${queue}, and clients wait up to ${formatDuration(timeout)}.`
}

const explainOverload = (run: FeedbackRunState): Reasoning<typeof params> => ({
  causes: listCauses(run),
  rule: describeQueue(run),
})

export const explanations = [
  explainCaption(paused, (_, { present }) => ({
    rule: `“Pause the service” has stopped all work, and the queue holds ${formatBacklog(present)}.`,
  })),
  explainCaption(strained, (_, { present }) => explainOverload(present)),
  explainCaption(collapsed, (_, { present }) => explainOverload(present)),
  explainCaption(throttling, (_, { present }) => ({
    causes: listCauses(present),
    rule:
      present.params.late === 'limit'
        ? 'Clients drop the requests that exceed their concurrency limit, which falls when responses are slow.'
        : 'Clients drop some requests themselves once fewer than half of those in the last 10 s have succeeded.',
  })),
  explainCaption(retrying, (_, { present }) => ({
    causes: listCauses(present),
    rule: 'Each retry is one more attempt for the service.',
  })),
  explainCaption(outpaced, (_, { present }) => explainOverload(present)),
  explainCaption(justFailed, (_, { present }) => ({ causes: listCauses(present) })),
  explainCaption(steady, (_, { present }) => ({ rule: describeQueue(present) })),
  defineEvent([health.strains, health.collapses, call.expires, call.fails, call.leaves, call.holds], {
    reasoning: (_, context) => ({ causes: listCauses(context) }),
  }),
]

export function describeEvent(event: FeedbackEvent): string | undefined {
  switch (event.type) {
    case 'evaluate':
      return undefined
    case 'sendOne':
      return 'One request was sent manually'
    case 'pauses':
      return 'The service paused'
    case 'surges':
      return 'A surge request arrived'
    case 'empties':
      return 'The service dropped all queued requests'
    default:
      return describeRequestEvent(event)
  }
}
