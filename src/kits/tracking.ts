import type { TrackedStop } from '../contract/play.ts'

/** The path of the latest request or message that the user sent by hand. It has no effect on the run. */
export interface Tracking {
  /** The lab's number for the request or message, or undefined while none is in flight. */
  id: number | undefined
  stops: TrackedStop[]
}

/** Bounds the path of a request that keeps retrying. Its outcome is always recorded. */
const MAX_STOPS = 24

export const createTracking = (): Tracking => ({ id: undefined, stops: [] })

/** Starts to follow `id`, and forgets the previous path. */
export function startTracking(tracking: Tracking, id: number, first: TrackedStop): void {
  tracking.id = id
  tracking.stops = [first]
}

/** Adds a stop. Compare `tracking.id` first, so that other requests allocate nothing. An outcome ends the path. */
export function recordStop(tracking: Tracking, stop: TrackedStop): void {
  if (stop.outcome !== undefined) tracking.id = undefined
  if (stop.outcome !== undefined || tracking.stops.length < MAX_STOPS) tracking.stops.push(stop)
}
