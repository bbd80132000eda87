import type { CallEvent } from '../../../kits/requests/hooks.ts'
import type { ControlStep } from '../controllers/workload.ts'

/** Where in the system an event happens. */
interface Located {
  /** Number of the client request that caused it, starting at 1. */
  readonly request: number
  /** Index of the service that receives the call. */
  readonly service: number
  /** Index of the traffic source or call. */
  readonly edge: number
}

/** A step of one attempt, scheduled by the request kit. */
export interface AttemptEvent extends CallEvent, Located {}

/** A backoff has elapsed. `call` is a row of `logicalCalls`. */
export interface RetryEvent extends Located {
  readonly type: 'retry'
  readonly call: number
  readonly attempt: number
}

/** The faults that `recover` can end, in the order of its argument's values. */
export const recoverable = ['all', 'slow', 'errors', 'crash', 'badRelease'] as const

/** The event of an act. */
export type FaultEvent =
  | { readonly type: 'slow'; readonly service: number; readonly factor: number }
  | { readonly type: 'errors'; readonly service: number; readonly rate: number }
  | { readonly type: 'recover'; readonly service: number; readonly fault: (typeof recoverable)[number] }
  | { readonly type: 'cut' | 'restore' | 'flush'; readonly edge: number }
  | { readonly type: 'spike'; readonly factor: number }

export type SystemEvent =
  | AttemptEvent
  | RetryEvent
  | FaultEvent
  /** A client request arrives. `generation` is the source's, which changes with its rate. */
  | { readonly type: 'arrive'; readonly edge: number; readonly generation: number }
  /** `slot` is the calling replica's. */
  | { readonly type: 'breakerTimer'; readonly edge: number; readonly slot: number }
  /** A thread in a replica's run queue may have had all of its CPU time. */
  | { readonly type: 'cpu'; readonly service: number; readonly slot: number }
  | { readonly type: 'control'; readonly service: number; readonly step: ControlStep }
  | { readonly type: 'measure' }
