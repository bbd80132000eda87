import { formatCount, formatNumber } from '../../base/units.ts'
import type { Caption } from '../../contract/caption.ts'
import type { RunState } from '../../contract/run-state.ts'
import { addFailureNotice, isRecentFailure } from '../../kits/failure-notice.ts'
import { describeRequestEvent } from '../../kits/requests/probes.ts'
import { partRegistry } from './diagrams/parts.ts'
import { counterIncrease, type FeedbackEvent, type FeedbackWorld } from './model/index.ts'
import type { params } from './params.ts'
import { EVALUATIONS_PER_SECOND } from './probes.ts'

/** Says whether the service keeps up with the attempts of the last second. */
export function caption({ last, now, params: { errors }, world }: RunState<typeof params, FeedbackWorld>): Caption {
  if (now < world.resumeAt)
    return {
      tone: world.state === 'collapsed' ? 'failed' : 'caution',
      text: 'The service is **paused**, and requests are queueing.',
    }
  const { again, expires, holds, leaves } = partRegistry.parts.call
  if (world.state === 'steady') {
    const steady: Caption = { tone: 'fine', text: 'The queue is short, so the service **responds in time**.' }
    const throttled = addFailureNotice(steady, now - last(holds), 'Clients are throttling requests.')
    const notice = isRecentFailure(now - last(leaves))
      ? 'Errors are retried, which adds load, but some requests still fail.'
      : 'Some responses are errors, and their retries add load.'
    const retried = errors > 0 ? addFailureNotice(throttled, now - last(again), notice) : throttled
    return addFailureNotice(retried, now - last(leaves), 'Some requests have just failed.')
  }
  const rate = (counter: 'users' | 'repeated' | 'held'): number =>
    counterIncrease(world, counter, EVALUATIONS_PER_SECOND)
  const attempts = rate('users') + rate('repeated') - rate('held')
  const capacity = Math.round(world.capacity)
  const [tone, harm] =
    world.state === 'strained'
      ? (['caution', 'Requests wait in the queue.'] as const)
      : (['failed', 'Most recent requests failed.'] as const)
  if (errors > 0 && attempts <= capacity && world.state === 'collapsed' && !isRecentFailure(now - last(expires)))
    return { tone, text: `${harm} The cause is not overload: the service **returns errors**.` }
  const isSustained = attempts > capacity && attempts - rate('repeated') <= capacity
  const cause =
    attempts > capacity
      ? `The service receives **${formatCount(attempts, 'attempts')} per second** but can handle only ${formatNumber(capacity)}.`
      : 'Attempts are within the capacity, so **the queue can drain**.'
  return { tone, text: `${harm} ${cause}${isSustained ? ' Only the retries keep it overloaded.' : ''}` }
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
