import type { Millis } from '../../base/units.ts'
import type { SimContext } from '../../sim/model.ts'
import type { Outcome } from '../faults.ts'
import type { Load } from '../load.ts'
import type { Phase } from './calls.ts'

/**
 * An event in a call's lifecycle. `call` is the displayed number, `row` and `generation` identify the table entry, and
 * `outcome` is the outcome known so far.
 */
export interface CallEvent {
  readonly type: /** A call reaches its service. */
    | 'reach'
    /** A worker finishes local processing. */
    | 'worked'
    /** The response reaches the caller. */
    | 'answer'
    /** The caller's deadline expires. */
    | 'timeout'
    /** A cancellation reaches the service. */
    | 'cancel'
  readonly call: number
  readonly row: number
  readonly generation: number
  readonly attempt: number
  readonly outcome: Outcome
}

/** A user request arrives, or a retry is due. For a retry, `row` and `generation` refer to the calling request. */
interface AttemptEvent extends Omit<CallEvent, 'type'> {
  readonly type: 'arrive' | 'again'
}

export type RequestEvent = CallEvent | AttemptEvent

/** The part of the simulation context that `CallKit` needs. */
export interface CallContext {
  readonly now: Millis
  readonly number: number
  at(due: Millis, event: CallEvent): void
}

/** The simulation context that `RequestKit` needs. */
export type RequestContext = SimContext<Load, RequestEvent, 'arrivals'>

/** Return this from `startWork` to reject the call without processing it. */
export const NOT_STARTED = -1
/** Return this from `startWork` if the duration is not known yet, and call `finishWorkAt` once it is. */
export const OPEN_ENDED = Infinity
/** Return this from `admit` to accept the call. */
export const ADMITTED = -1

/**
 * Callbacks that define a lab's services. `row` indexes `world.requests.calls`, and outcomes are codes such as `OK`
 * and `TIMEOUT`.
 */
export interface CallHooks<World, M> {
  /** Returns the one-way network delay. `outcome` is set for responses. */
  readonly networkDelay: (ctx: M, outcome: Outcome | undefined, world: World, row: number) => Millis
  /** Returns ADMITTED, or the outcome with which to reject an arriving call. TIMEOUT drops it silently. */
  readonly admit?: (world: World, row: number, ctx: M) => Outcome | typeof ADMITTED
  readonly workers: (service: number, ctx: M) => number
  /** Returns the maximum number of queued calls. */
  readonly queueCapacity: (service: number, ctx: M) => number
  /** Called when a call starts to wait for a worker. */
  readonly onQueue?: (world: World, row: number, ctx: M) => void
  /** Called before a free worker takes a queued call. It may reject queued calls, and returns whether it did. */
  readonly shedQueued?: (world: World, service: number, ctx: M) => boolean
  /** Return true for LIFO order. The default is FIFO. */
  readonly newestFirst?: (ctx: M) => boolean
  /** Called when a worker takes a call. Returns the processing time, NOT_STARTED or OPEN_ENDED. */
  readonly startWork: (world: World, row: number, ctx: M) => Millis
  /** Called when local processing ends. Should respond or call another service. */
  readonly onWorkDone: (world: World, row: number, ctx: M) => void
  /** Called when the caller receives a response or times out. */
  readonly onComplete: (world: World, row: number, outcome: Outcome, ctx: M) => void
  /** Called when an upstream caller abandons the call. */
  readonly onOrphan?: (world: World, row: number, ctx: M) => void
  /** Called when a service finishes with a call. `phase` is the phase that the call was in. */
  readonly onLeave?: (world: World, row: number, phase: Phase, outcome: Outcome, ctx: M) => void
  /** Creates the kit's events, for a lab that adds fields to them. */
  readonly createEvent?: (world: World, type: CallEvent['type'], row: number, ctx: M) => CallEvent
}

export interface RequestHooks<World, M> extends CallHooks<World, M> {
  /** Called when a user or upstream call starts an attempt. Usually creates a call and sends it. */
  readonly onRequest: (world: World, caller: number, attempt: number, ctx: M) => void
}
