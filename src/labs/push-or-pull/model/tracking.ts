import { recordStop } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { type FleetContext, type FleetWorld, strategies } from './world.ts'

/** Whether this revision brings the tracked change to the last agent under the selected strategy. */
export const isTracked = (
  { tracked, unacked }: FleetWorld,
  strategy: number,
  agent: number,
  revision: number,
  { params }: FleetContext,
): boolean =>
  tracked.id !== undefined &&
  revision >= tracked.id &&
  agent === unacked.length - 1 &&
  strategies[strategy] === params.way

/** Records a step of a change that has not reached its agent. */
export function trackAtController(
  { tracked }: FleetWorld,
  parts: readonly number[],
  text: string,
  { now }: FleetContext,
  outcome?: Tone,
): void {
  if (text !== tracked.stops.at(-1)?.text) recordStop(tracked, { at: now, object: 'controller', parts, text, outcome })
}

export function trackDelivery(
  { tracked }: FleetWorld,
  parts: readonly number[],
  text: string,
  { now, params }: FleetContext,
): void {
  recordStop(tracked, { at: now, object: `agents-${params.way}`, parts, text, outcome: 'fine' })
}
