import { formatCount, formatDuration, formatNumber } from '../../../src/base/units.ts'
import { type Caption, defineCaption, type Inquiry } from '../../../src/contract/caption.ts'
import type { Numbers, RunState } from '../../../src/contract/run-state.ts'
import { isRecentFailure } from '../../../src/kits/failure-notice.ts'
import { partRegistry } from './diagrams/parts.ts'
import type { BulkheadEvent, BulkheadWorld } from './model/world.ts'
import type { params } from './params.ts'

const { fills, frees } = partRegistry.parts.machine

// The contract compares a figure with the event's value, the probe or the parameter of the same name.
const available = defineCaption(
  'available',
  'fine',
  ({ limit }: Numbers<'limit'>) => `Requests stay below the limit of ${formatNumber(limit)}, so **all are admitted**.`,
)

const limiting = defineCaption(
  'limiting',
  'caution',
  ({ limit, rejected }: Numbers<'limit' | 'rejected'>) =>
    `The bulkhead has reached its limit of ${formatNumber(limit)}, ` +
    `and has **rejected ${formatCount(rejected, 'requests')}** so far.`,
)

/** Says whether the bulkhead has been full recently. Its state alone changes too often to be read. */
export function caption({ last, latest, now, params: values, world }: RunState<typeof params, BulkheadWorld>): Caption {
  const { limit } = values
  const wasFull = world.state === 'full' || isRecentFailure(now - last(frees))
  return wasFull ? limiting({ limit, rejected: world.rejected }, latest(fills)) : available({ limit })
}

/** Tells Why how the load fills the bulkhead. The user's action is put before it. */
export function account({ params: values }: Inquiry<typeof params, BulkheadWorld, BulkheadEvent>): string {
  const { limit, rate, serviceTime } = values
  return (
    `At ${formatNumber(rate)} per second and ${formatDuration(serviceTime)} each, the mean number of requests in flight ` +
    `would be ${formatNumber((rate * serviceTime) / 1000)}. The bulkhead admits ${formatNumber(limit)} at once.`
  )
}

const eventDescriptions = { arrival: 'A request arrived', burst: 'A burst arrived', completion: 'A request completed' }

/** Describes an event for the log. */
export const describeEvent = (event: BulkheadEvent): string => eventDescriptions[event.type]
