import { formatDuration, formatNumber, formatQuantity } from '../../../base/units.ts'
import type { ScalingEvent } from '../model/events.ts'

/** Describes an event for the log. */
export function describeEvent(event: ScalingEvent): string | undefined {
  switch (event.type) {
    case 'sample':
      return 'Metrics were collected'
    case 'evaluate':
      return 'The scaling policy was evaluated'
    case 'stage':
      return 'An instance entered its next lifecycle phase'
    case 'timer':
      return 'The cooldown timer fired'
    case 'crash':
      return 'An instance crashed'
    case 'surge':
      return `The load was multiplied by ${formatNumber(event.factor)} for ${formatDuration(event.lasts)}`
    case 'sendOne':
      return 'One request was sent manually'
    case 'kill':
      return '1 instance was lost'
    case 'outage':
      return `A zone with about ${formatQuantity(event.share, 'share')} of the instances failed`
    case 'byHand':
      return `Manually scaled to ${formatQuantity(event.instances, 'instances')}`
    default:
      return undefined
  }
}
