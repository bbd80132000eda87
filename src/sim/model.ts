import type { Millis } from '../base/units.ts'
import type { ExceededLimit } from './limits.ts'
import type { Random } from './random.ts'

/** The clock, parameters, random streams and scheduler available to a model while it handles an event. */
export interface SimContext<Params, Event, Stream extends string = string> {
  readonly now: Millis
  readonly params: Params
  /** The current event's sequence number, starting at 1. */
  readonly number: number
  /** Independent random streams by name. Drawing from one does not affect the others. */
  readonly random: Readonly<Record<Stream, Random>>
  /**
   * The limit that ends the run after the current event. A handler that starts a burst of work stops once it is set.
   */
  readonly excess?: ExceededLimit | undefined
  /** A place for what the model derives from the parameters and streams. It is no part of the run's state. */
  derived?: unknown
  /** Set if nobody reads this run's parts or diagnosis, so that a model may omit them. Its events stay the same. */
  readonly isMeasuredOnly?: boolean
  /** Schedules an event at `due`. Throws if that is in the past. Simultaneous events run in scheduling order. */
  at(due: Millis, event: Event): void
  /** Schedules an event after a non-negative delay. */
  after(delay: Millis, event: Event): void
  /**
   * Records an occurrence of a part (a diagram transition or step), with the values that it declares.
   */
  recordPart<Part extends number>(part: Part, ...values: PartValues<Part>): void
  /** Marks an earlier event as an additional cause of the current one. */
  because(number: number): void
  /** Removes and returns the first pending event that is due at `due` and accepted. It is slow, and meant for acts. */
  withdraw?(due: Millis, accepts: (event: unknown) => boolean): unknown
  /** Ends the run after the current event. */
  halt?(reason: HaltReason): void
  /** Passes a note to the observer. It does not affect the run. */
  note?(note: ModelNote): void
}

/** Why a model ended its run, with the line of the user's source if it is known. */
export interface HaltReason {
  readonly message: string
  readonly line: number | undefined
}

/** A line that a user's code logged, or a call of one of its methods. */
export type ModelNote =
  | { readonly kind: 'log'; readonly text: string }
  | {
      readonly kind: 'call'
      readonly instance: number
      readonly method: string
      readonly args: readonly unknown[]
      readonly result: unknown
      /** Set if `method` names a property that was read. */
      readonly isProperty?: boolean
      /** Set if the model acts on the method's result, even if that is undefined. */
      readonly isDecision?: boolean
    }

/**
 * A discrete-event model. Its state, the world, is plain data that handlers mutate in place. Events must not share
 * mutable data with it.
 */
export interface Model<Params, World, Event, Stream extends string = string> {
  readonly streams: readonly Stream[]
  start(ctx: SimContext<Params, Event, Stream>): World
  handle(world: World, event: Event, ctx: SimContext<Params, Event, Stream>): void
  /** Called after a parameter change, so that the model can reschedule events that depend on the old values. */
  changed?(world: World, before: Params, ctx: SimContext<Params, Event, Stream>): void
  /**
   * Brings the totals in `world` up to `now`. Needed if the model counts time or traffic in batches, so that its totals
   * lag between events. It is called on a copy of the state just after an action, from which totals "since" that action
   * are counted.
   */
  closeBatch?(world: World, params: Params, now: Millis): void
  /**
   * Saves and restores state that is kept outside the world, such as an interpreter's memory. Saved data is immutable.
   */
  readonly external?: { save(world: World): unknown; restore(world: World, saved: unknown): void }
}

/** An external change at a virtual time: new parameter values, an injected event, or both. */
export interface Intervention<Params, Event> {
  readonly at: Millis
  readonly set?: Partial<Params>
  readonly event?: Event
}

/**
 * A point in a run: the virtual time and the number of events handled. An infinite `event` includes all events due by
 * `time`.
 */
export interface Position {
  readonly time: Millis
  readonly event: number
}

/** Callbacks for monitoring a run. They must not modify its state. */
export interface Observer<Event> {
  /** Called before each event. `event` is undefined for an intervention that only sets parameters. */
  handling?(number: number, now: Millis, cause: number, event: Event | undefined): void
  onPart?(part: number, a: number, b: number, c: number, d: number): void
  because?(number: number): void
  onNote?(note: ModelNote): void
  handled?(): void
  /** Called at each multiple of the sampling period, with the state as of `time`. */
  sampled?(time: Millis): void
}

/** One number for each value that a part declares. A part that is looked up at run time takes up to four. */
type PartValues<Part> = Part extends { readonly __values: infer Values extends readonly number[] }
  ? Values
  : [a?: number, b?: number, c?: number, d?: number]
