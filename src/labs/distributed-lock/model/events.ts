import type { Millis } from '../../../base/units.ts'
import type { InterceptEvent } from '../../../kits/interception.ts'
import type { Message } from './message.ts'

/** Every event of this lab. Clients are numbered from 1; servers and resources from 0. */
export type LockEvent =
  | Message
  | ClientTimer
  | LockExpiry
  | LeaseExpiry
  | ApiCompletion
  | StoreElection
  | ClientResume
  | ClientRestart
  | RandomFault
  | ClientPause
  | ClientFault
  | MessageFault
  | InterceptEvent
  | ClockStep
  | ClusterAction
  | { readonly type: 'sendOne' }

/** A timer that runs in a client's process. */
export type ClientTimer = StateTimer | HolderTimer | ResponseTimeout | CandidateTimer | RenewDeadline

/** An event that is postponed while its client is paused. */
interface ClientEvent {
  readonly client: number
  /** The event number of the pause that postponed it; 0 or absent if none did. */
  readonly delayedBy?: number
}

/**
 * A timer that is ignored if the client's state has changed since it was set. It ends the think time (`want`), a
 * backoff (`retry`), the wait in the queue (`acquireTimeout`) or the cleanup after losing a lock (`stop`).
 */
export interface StateTimer extends ClientEvent {
  readonly type: 'want' | 'retry' | 'acquireTimeout' | 'stop'
  /** The client's state generation when this was scheduled. Used to detect a stale event. */
  readonly generation: number
}

/**
 * A timer that belongs to one acquisition: a unit of work ends (`work`), a write or heartbeat is due, or the lock's
 * validity may have ended on the client's clock (`lapse`).
 */
export interface HolderTimer extends ClientEvent {
  readonly type: 'work' | 'write' | 'heartbeat' | 'lapse'
  /** The unique ID of the acquisition. */
  readonly owner: number
}

/** The timeout of a request expires. */
export interface ResponseTimeout extends ClientEvent {
  readonly type: 'responseTimeout'
  /** The request's message kind. */
  readonly kind: number
  readonly owner: number
  /** Identifies the attempt, so that the timeout of a completed request is ignored. */
  readonly generation: number
}

/** A candidate starts (`campaign`), its retry period ends (`attempt`), or its request times out (`unanswered`). */
export interface CandidateTimer extends ClientEvent {
  readonly type: 'campaign' | 'attempt' | 'unanswered'
  /** The candidate's state generation when this was scheduled. Used to detect a stale event. */
  readonly generation: number
}

/** A leader's renew deadline is reached. */
export interface RenewDeadline extends ClientEvent {
  readonly type: 'deadline'
  readonly owner: number
  /** On the client's monotonic clock. */
  readonly deadline: Millis
}

/** A lock on one node may have expired. */
export interface LockExpiry {
  readonly type: 'expire'
  readonly server: number
  readonly resource: number
  /** The lock's generation when this was scheduled. Used to detect a stale event. */
  readonly generation: number
}

/** A lease may have expired or be due for revocation. */
export interface LeaseExpiry {
  readonly type: 'expireLease'
  readonly leaseId: number
  /** The lease's generation when this was scheduled. Used to detect a stale event. */
  readonly generation: number
}

/** The API server finishes processing a request. */
export interface ApiCompletion {
  readonly type: 'served'
  readonly request: Message
}

/** The lease store elects a new leader. */
export interface StoreElection {
  readonly type: 'elected'
  /** The term in which the previous leader was lost. */
  readonly term: number
}

/** A client's pause ends, unless it has been extended. */
export interface ClientResume {
  readonly type: 'resume'
  readonly client: number
}

/** A crashed client restarts. */
export interface ClientRestart {
  readonly type: 'restart'
  readonly client: number
  /** The client's state generation when this was scheduled. Used to detect a stale event. */
  readonly generation: number
}

/** A random client pauses or crashes. */
export interface RandomFault {
  readonly type: 'pausing' | 'crashing'
  /** Counts changes to the fault rate. The event is ignored if the rate changed after it was scheduled. */
  readonly generation: number
}

/** The user pauses a client. */
export interface ClientPause {
  readonly type: 'pause'
  /** The client's ID, or 0 for the holder of the first lock. */
  readonly client: number
  readonly duration: Millis
}

/** The user crashes a client, shuts it down, or partitions it from the lock service. */
export interface ClientFault {
  readonly type: 'crash' | 'shutDown' | 'cut'
  /** The client's ID, or 0 for the holder of the first lock. */
  readonly client: number
}

/** The user delays or drops the next message of one kind. */
export interface MessageFault {
  readonly type: 'messageFault'
  readonly kind: number
  /** The delay, or 0 to drop the message. */
  readonly delay: Millis
}

/** The user steps wall clocks by `offset`. */
export interface ClockStep {
  readonly type: 'step'
  /** How many service nodes are affected, counting from the last. */
  readonly serverCount: number
  /** The client whose clock is also stepped, or 0 for none. */
  readonly client: number
  readonly offset: Millis
}

/** The user makes all idle clients contend (`everybody`), restarts the service (`forget`) or heals the network. */
interface ClusterAction {
  readonly type: 'everybody' | 'forget' | 'heal'
}

/** One random stream per purpose, so that changing one setting does not shift unrelated draws. */
export const streams = ['wishes', 'work', 'backoff', 'network', 'pauses', 'crashes', 'clocks', 'elections'] as const

/** The name of a random stream. */
export type RandomStreamName = (typeof streams)[number]
