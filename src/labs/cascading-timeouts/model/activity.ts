import { recordActivity } from '../../../kits/activity-log.ts'
import { CANCELLED, OK, type Outcome, REFUSED, TIMEOUT } from '../../../kits/faults.ts'
import type { ChainContext, ChainWorld } from './world.ts'

/** What travels between a service and its caller. */
export const MESSAGE = { call: 0, retry: 1, success: 2, timeout: 3, rejection: 4, error: 5 } as const
const MESSAGE_KINDS = 6
/** The activity kind of work that C ended after its caller had given up. */
export const DISCARDED = 4 * MESSAGE_KINDS

/** The picture has the first two and the last two services of a longer chain. */
export const isDrawn = (service: number, depth: number): boolean => service < 2 || service >= depth - 2

/** Returns the activity kind of a message to or from a drawn service. */
export const activityKind = (service: number, depth: number, message: number): number =>
  (service < 2 ? service : service - depth + 4) * MESSAGE_KINDS + message

export function recordMessage(
  { activity }: ChainWorld,
  service: number,
  message: number,
  { now, params }: ChainContext,
): void {
  if (isDrawn(service, params.depth)) recordActivity(activity, activityKind(service, params.depth, message), now)
}

const responses: Readonly<Record<number, number>> = {
  [OK]: MESSAGE.success,
  [TIMEOUT]: MESSAGE.timeout,
  [REFUSED]: MESSAGE.rejection,
}

/** A cancelled call has no response. */
export function recordResponse(world: ChainWorld, service: number, outcome: Outcome, ctx: ChainContext): void {
  if (outcome !== CANCELLED) recordMessage(world, service, responses[outcome] ?? MESSAGE.error, ctx)
}
