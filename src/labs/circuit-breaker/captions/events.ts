import { formatCount } from '../../../base/units.ts'
import { CLIENT_ERROR, REFUSED, SERVER_ERROR, TIMEOUT } from '../../../kits/faults.ts'
import type { BreakerEvent } from '../model/events.ts'

/** Log phrases by call outcome. */
const responses: Readonly<Record<number, string>> = {
  [TIMEOUT]: 'was processed, but its response was lost',
  [SERVER_ERROR]: 'returned 5xx',
  [CLIENT_ERROR]: 'returned 4xx',
}

/** Returns a one-line description of an event for the log. */
export function describeEvent(event: BreakerEvent): string | undefined {
  switch (event.type) {
    case 'arrive':
      return `Call ${event.call} was sent`
    case 'worked':
      return `Call ${event.call} ${responses[event.outcome] ?? 'succeeded'}`
    case 'answer':
      return `Call ${event.call} ${event.outcome === REFUSED ? 'found a full queue' : 'failed to connect'}`
    case 'timeout':
      return `Call ${event.call} timed out`
    case 'again':
      return `Call ${event.call} was retried (attempt ${event.attempt})`
    case 'timer':
      return 'The breaker’s timer fired'
    case 'leave':
      return `The thread for call ${event.call} left the critical section`
    case 'burst':
      return `A burst of ${formatCount(event.calls, 'calls')} arrived`
    case 'single':
    case 'tracked':
      return 'One call was sent manually'
    default:
      return undefined
  }
}
