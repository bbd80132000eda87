import { formatCount, formatNumber } from '../../../base/units.ts'
import type { Caption, RunState } from '../../../contract/lab.ts'
import { addFailureNotice } from '../../../kits/failure-notice.ts'
import { describeRequestEvent } from '../../../kits/requests/probes.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { counterIncrease, type FeedbackEvent, type FeedbackWorld } from '../model/index.ts'
import type { params } from '../params.ts'
import { EVALUATIONS_PER_SECOND } from '../probes.ts'

/** Says whether the service keeps up with the attempts of the last second. */
export function caption({ last, now, world }: RunState<typeof params, FeedbackWorld>): Caption {
  if (now < world.resumeAt) return { tone: 'caution', text: 'The service is **paused**, and requests are queueing.' }
  const { holds, leaves } = partRegistry.parts.call
  if (world.state === 'steady') {
    const steady: Caption = { tone: 'fine', text: 'The queue is short, so the service **responds in time**.' }
    const throttled = addFailureNotice(steady, now - last(holds), 'Clients are throttling requests.')
    return addFailureNotice(throttled, now - last(leaves), 'Some requests have just failed.')
  }
  const rate = (counter: 'users' | 'repeated' | 'held'): number =>
    counterIncrease(world, counter, EVALUATIONS_PER_SECOND)
  const attempts = rate('users') + rate('repeated') - rate('held')
  const capacity = Math.round(world.capacity)
  const [tone, harm] =
    world.state === 'strained'
      ? (['caution', 'Requests wait in the queue.'] as const)
      : (['failed', 'Most recent requests failed.'] as const)
  const cause =
    attempts > capacity
      ? `The service receives **${formatCount(attempts, 'attempts')} per second** but can handle only ${formatNumber(capacity)}.`
      : 'Attempts are within the capacity, so **the queue can drain**.'
  return { tone, text: `${harm} ${cause}` }
}

export function describeEvent(event: FeedbackEvent): string | undefined {
  switch (event.type) {
    case 'evaluate':
      return undefined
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
