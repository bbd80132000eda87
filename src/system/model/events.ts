import type { CallEvent } from '../../kits/requests/hooks.ts'
import type { SweepEvent } from '../mechanisms/outlier-detection/state.ts'
import type { ControlStep } from './controllers/workload.ts'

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

/**
 * Resumes a call that waits for a pooled connection, or for the leader of a coalesced cache miss. `call` is a row of
 * `logicalCalls`.
 */
export interface WaitEvent extends Located {
  readonly type: 'permit' | 'poolTimeout' | 'sharedSuccess' | 'sharedFailure' | 'leaderLost'
  readonly call: number
  readonly generation: number
  readonly attempt: number
}

/** The faults that `recover` can end, in the order of its argument's values. */
export const recoverable = ['all', 'slow', 'errors', 'crash', 'badRelease'] as const

/** A service, or only one of its named operations. */
export interface FaultTarget {
  readonly service: number
  readonly operation?: number
}

/** The event of an act. */
export type FaultEvent =
  | ({ readonly type: 'slow'; readonly factor: number; readonly replicas?: number } & FaultTarget)
  | ({ readonly type: 'errors'; readonly rate: number; readonly replicas?: number } & FaultTarget)
  | ({ readonly type: 'recover'; readonly fault: (typeof recoverable)[number] } & FaultTarget)
  | { readonly type: 'cut' | 'restore' | 'flush'; readonly edge: number }
  /** A traffic spike. If `edge` is set, only that traffic source is affected. */
  | { readonly type: 'spike'; readonly factor: number; readonly edge?: number }

export type QueueEvent =
  /** An external producer publishes a message. `generation` identifies events made stale by a change of rate. */
  | { readonly type: 'publish'; readonly queue: number; readonly generation: number }
  | { readonly type: 'burst'; readonly queue: number; readonly messages: number }
  /** A service's free workers look for messages. */
  | { readonly type: 'poll'; readonly service: number }
  /** A visibility timeout may have expired. */
  | { readonly type: 'expire'; readonly queue: number }

export type SystemEvent =
  | QueueEvent
  | AttemptEvent
  | RetryEvent
  | SweepEvent
  | WaitEvent
  | FaultEvent
  /** A client request arrives. `generation` identifies events made stale by a change of the source's rate. */
  | { readonly type: 'arrive'; readonly edge: number; readonly generation: number }
  /** A circuit breaker's timer fires. `slot` identifies the calling replica, which owns the breaker. */
  | { readonly type: 'breakerTimer'; readonly edge: number; readonly slot: number }
  /** The pool of the replica in `slot` may have connections to close or to open. */
  | { readonly type: 'poolTimer'; readonly service: number; readonly pool: number; readonly slot: number }
  /** A thread in a replica's run queue may have had all of its CPU time. */
  | { readonly type: 'cpu'; readonly service: number; readonly slot: number }
  /** The oldest request in a replica's queue may have waited longer than the `max-wait` target. */
  | { readonly type: 'waitLimit'; readonly service: number; readonly slot: number }
  | { readonly type: 'control'; readonly service: number; readonly step: ControlStep }
  /** A closed-loop client's think time has elapsed. */
  | { readonly type: 'wake'; readonly edge: number }
  | { readonly type: 'measure' }
