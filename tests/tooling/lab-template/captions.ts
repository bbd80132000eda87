import { formatCount } from '../../../src/base/units.ts'
import type { Caption } from '../../../src/contract/caption.ts'
import type { RunState } from '../../../src/contract/run-state.ts'
import type { BulkheadEvent, BulkheadWorld } from './model/world.ts'
import type { params } from './params.ts'

/** Summarises the current state in one line below the diagram. */
export function caption({ world }: RunState<typeof params, BulkheadWorld>): Caption {
  return {
    tone: world.state === 'full' ? 'failed' : 'fine',
    text: `The bulkhead is **${world.state}** with ${formatCount(world.inFlight, 'requests')} in flight.`,
  }
}

const eventDescriptions = { arrival: 'A request arrived', burst: 'A burst arrived', completion: 'A request completed' }

/** Describes an event for the log. */
export const describeEvent = (event: BulkheadEvent): string => eventDescriptions[event.type]
