import {
  formatCount,
  formatDuration,
  formatNumber,
  formatQuantity,
  formatRoundedDuration,
  pluralize,
} from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import { defineCaption, hasKind, type Inquiry, joinCaptions } from '../../contract/caption.ts'
import type { Numbers, RunState } from '../../contract/run-state.ts'
import { isRecentFailure } from '../../kits/failure-notice.ts'
import { describeRequestEvent } from '../../kits/requests/probes.ts'
import { partRegistry } from './diagrams/parts.ts'
import { backlogSeconds, counterIncrease, type FeedbackEvent, type FeedbackWorld } from './model/index.ts'
import type { params } from './params.ts'
import { EVALUATIONS_PER_SECOND } from './probes.ts'

type FeedbackInquiry = Inquiry<typeof params, FeedbackWorld, FeedbackEvent>
type FeedbackRunState = RunState<typeof params, FeedbackWorld>

const { call, condition } = partRegistry.parts

const paused = defineCaption(
  'paused',
  ({ isCollapsed }) => (isCollapsed ? 'failed' : 'caution'),
  (_: { readonly isCollapsed: boolean }) => 'The service is **paused**, and requests are queueing.',
)

const steady = defineCaption('steady', 'fine', () => 'The queue is short, so the service **responds in time**.')

const throttling = defineCaption('throttling', 'caution', () => 'Clients are throttling requests.')

const retrying = defineCaption('retrying', 'caution', () => 'Some responses are errors, and their retries add load.')

const justFailed = defineCaption('justFailed', 'caution', () => 'Some requests have just failed.')

const erring = defineCaption(
  'erring',
  ({ isCollapsed }) => (isCollapsed ? 'failed' : 'caution'),
  ({ errors }: Numbers<'errors'> & { readonly isCollapsed: boolean }) =>
    'Requests fail, and the cause is not overload: ' +
    `the service **returns errors** for ${formatQuantity(errors, 'share')} of attempts.`,
)

/** Attempts and the retries among them are those of the last second. */
type Load = Numbers<'attempts' | 'retries' | 'capacity'>

function describeLoad({ attempts, retries, capacity: exact }: Load): string {
  const capacity = Math.round(exact)
  if (attempts <= capacity) return 'Attempts are within the capacity, so **the queue can drain**.'
  const load =
    `The service receives **${formatCount(attempts, 'attempts')} ` +
    `per second** but can handle only ${formatNumber(capacity)}.`
  return attempts - retries <= capacity ? `${load} Only the retries keep it overloaded.` : load
}

const strained = defineCaption(
  'strained',
  'caution',
  (load: Load) => `Requests wait in the queue. ${describeLoad(load)}`,
)
/** A collapse counts successes, so the other requests may have failed or may still be waiting for a retry. */
const collapsed = defineCaption(
  'collapsed',
  'failed',
  (load: Load & { readonly retriesAll: boolean }) =>
    `${load.retriesAll ? 'Attempts timed out, and clients retry them' : 'Most recent requests have not succeeded'}. ` +
    describeLoad(load),
)

function measureLoad(world: FeedbackWorld): Load {
  const rate = (counter: 'users' | 'repeated' | 'held'): number =>
    counterIncrease(world, counter, EVALUATIONS_PER_SECOND)
  return {
    attempts: rate('users') + rate('repeated') - rate('held'),
    retries: rate('repeated'),
    capacity: world.capacity,
  }
}

/** Says whether the service keeps up with the attempts of the last second. */
export function caption(run: FeedbackRunState): Caption {
  const {
    last,
    latest,
    now,
    params: { errors, timeout },
    world,
  } = run
  if (now < world.resumeAt) return paused({ isCollapsed: world.state === 'collapsed' }, latest(call.sends, call.again))
  const isQueueShort = backlogSeconds(world) * 1000 <= timeout / 2 && !isRecentFailure(now - last(call.expires))
  if (errors > 0 && isQueueShort && isRecentFailure(now - last(call.leaves)))
    return erring({ errors, isCollapsed: world.state === 'collapsed' }, latest(call.leaves))
  if (world.state === 'steady') return joinCaptions(steady({}, latest(call.answers)), findNotice(run))
  const load = measureLoad(world)
  if (world.state === 'strained') return strained(load, latest(condition.strains, condition.recovers))
  const isRecent = (part: number): boolean => isRecentFailure(now - last(part))
  const retriesAll = isRecent(call.expires) && !isRecent(call.leaves) && !isRecent(call.holds)
  return collapsed({ ...load, retriesAll }, latest(call.leaves, call.holds, condition.collapses))
}

/** A short queue does not mean that every request succeeds. */
function findNotice({ last, latest, now, params: { errors } }: FeedbackRunState): Caption | undefined {
  const isRecent = (part: number): boolean => isRecentFailure(now - last(part))
  if (isRecent(call.holds)) return throttling({}, latest(call.holds))
  if (errors > 0 && isRecent(call.again)) return retrying({}, latest(call.fails, call.expires))
  return isRecent(call.leaves) ? justFailed({}, latest(call.leaves)) : undefined
}

/** Tells how load, the queue and retries feed each other at the event. */
export function account({ caption: asked, now, occurrence, params, world }: FeedbackInquiry): string | undefined {
  const queue = `${formatRoundedDuration(backlogSeconds(world) * 1000)} of work`
  if (hasKind(asked, 'paused') || now < world.resumeAt)
    return 'The service does no work while it is paused, but requests keep arriving and wait in its queue.'
  if (!occurrence) return 'No request has had a response yet.'
  if (occurrence.part === call.answers) return undefined
  if (occurrence.part === call.holds)
    return 'So many recent attempts failed that clients now drop some requests themselves, which lets the queue drain.'
  const { attempts, retries, capacity } = measureLoad(world)
  const first = formatCount(attempts - retries, 'new requests')
  const load =
    'In the last second, ' +
    `${retries > 0 ? `${first} and ${formatNumber(retries)} ${pluralize(retries, 'retry', 'retries')}` : first} ` +
    `met a capacity of ${formatNumber(Math.round(capacity))}.`
  const timeouts = counterIncrease(world, 'timeouts', EVALUATIONS_PER_SECOND)
  if (timeouts > 0) {
    const loop = retries > 0 ? ', and their retries refill the queue' : ''
    return (
      `${load} The queue holds ${queue}, and clients wait only ${formatDuration(params.timeout)}. ` +
      `The service still processes requests that have timed out${loop}.`
    )
  }
  if (params.errors > 0)
    return (
      `The service returns an error for ${formatQuantity(params.errors, 'share')} of ` +
      `attempts${retries > 0 ? ', and each retry is one more attempt' : ''}. ${load}`
    )
  const wasPaused = world.resumeAt >= 0 && now - world.resumeAt < params.timeout
  return (
    `${wasPaused ? 'Requests piled up during the pause. ' : ''}${load} The queue holds ${queue}, ` +
    `and clients wait only ${formatDuration(params.timeout)}.`
  )
}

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
