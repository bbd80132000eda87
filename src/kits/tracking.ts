import type { TrackedStop } from '../contract/play.ts'
import type { SimContext } from '../sim/model.ts'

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

/** Notes the state that handled the tracked request at its latest stop. */
export function recordHandlingState({ stops }: Tracking, state: string): void {
  stops[stops.length - 1] = { ...stops.at(-1)!, staysIn: [state] }
}

/** Returns a context for the current event that also appends each part that it records to `parts`. */
export const collectParts = <Params, Event, Stream extends string>(
  ctx: SimContext<Params, Event, Stream>,
  parts: number[],
): SimContext<Params, Event, Stream> => ({
  now: ctx.now,
  params: ctx.params,
  number: ctx.number,
  random: ctx.random,
  get excess() {
    return ctx.excess
  },
  at: (due, event) => ctx.at(due, event),
  after: (delay, event) => ctx.after(delay, event),
  because: (number) => ctx.because(number),
  halt: (reason) => ctx.halt?.(reason),
  note: (note) => ctx.note?.(note),
  recordPart(part, ...values) {
    parts.push(part)
    ctx.recordPart(part, ...values)
  },
})
