import type { Millis } from '../../../base/units.ts'
import type { LockParams } from '../params/index.ts'

/** Cumulative counters for a run. */
export interface LockTotals {
  /** Acquisitions started. Each may send several requests. */
  started: number
  requests: number
  heartbeats: number
  acquired: number
  gaveUp: number
  /** When a client last gave up, or NaN if none has. */
  gaveUpAt: number
  /** Locks that their holder discovered it had lost. */
  lost: number
  released: number
  expired: number
  /** Locks that ended while their holder still thought it held them. */
  falseExpiries: number
  accepted: number
  rejected: number
  /** Rejected writes that would not have conflicted with another holder's. */
  harmlessRejections: number
  /** Stale writes that the storage accepted. */
  conflicts: number
  pauses: number
  /** Pauses of a holder that had already sent its last write. */
  pausesAfterWrite: number
  crashes: number
}

/** An independent record of actual lock ownership, used to check the engines. */
export interface GroundTruth {
  /** The most recently assigned owner ID. */
  lastOwnerId: number
  /** The client that actually holds each resource, or 0. */
  readonly holder: Int32Array
  readonly owner: Float64Array
  readonly token: Float64Array
  /** The timeline span ID of each resource's current grant. */
  readonly span: Int32Array
  /** The number of active grants per node and resource, derived from lock transitions. */
  readonly live: Int32Array
  /** The highest token issued for each resource. */
  readonly issued: Float64Array
  /** How often each resource's lock has expired. */
  readonly expiries: Uint32Array
  /** Grants of a token that was not higher than the one before. */
  nonIncreasingTokens: number
  /** Releases by a non-owner that succeeded despite the ownership check. */
  foreignReleases: number
  /** Per resource, the first token issued with advance registration enabled. Infinity while it is disabled. */
  readonly firstRegisteredToken: Float64Array
  /** Stale writes accepted even though the new holder's token was registered in advance. */
  breaches: number
  /** Per resource, when its current holder crashed, or `NEVER`. */
  readonly orphanedAt: Float64Array
  maxOrphanTime: Millis
}

/** Pending faults, and the event numbers that the Why panel cites as causes. */
export interface FaultAndCauseState {
  /** The event number of each client's latest grant. */
  readonly granted: Float64Array
  readonly paused: Float64Array
  /** Per resource, the event numbers of the latest grant, start of work and expiry. */
  readonly grant: Float64Array
  readonly workStart: Float64Array
  readonly expiry: Float64Array
  /** How long to pause the next holder of the first lock, or 0 for no pause. */
  pauseNext: Millis
  faultRequestedBy: number
  /** Whether to crash the next holder of the first lock. */
  crashNext: boolean
  /** Incremented when the pause rate changes, to cancel the scheduled pause. */
  pauseGeneration: number
  crashGeneration: number
  /** When the API server becomes available after a restart. */
  apiDownUntil: Millis
  /** The client that is partitioned from the service, or 0. */
  partitionedClient: number
  /** The client that was last paused or crashed, or else the first. */
  affectedClient: number
  /** When the sequence diagrams moved on to that client. */
  tracedSince: Millis
  /** Per message kind, 1 if the traced client's latest message of that kind was lost. */
  readonly lost: Uint8Array
}

/** The timestamp of an event that has not happened. */
export const NEVER: Millis = -1

export const createTotals = (): LockTotals => ({
  started: 0,
  requests: 0,
  heartbeats: 0,
  acquired: 0,
  gaveUp: 0,
  gaveUpAt: NaN,
  lost: 0,
  released: 0,
  expired: 0,
  falseExpiries: 0,
  accepted: 0,
  rejected: 0,
  harmlessRejections: 0,
  conflicts: 0,
  pauses: 0,
  pausesAfterWrite: 0,
  crashes: 0,
})

export const createGroundTruth = (servers: number, resources: number, params: LockParams): GroundTruth => ({
  lastOwnerId: 0,
  holder: new Int32Array(resources),
  owner: new Float64Array(resources),
  token: new Float64Array(resources),
  span: new Int32Array(resources).fill(-1),
  live: new Int32Array(servers * resources),
  issued: new Float64Array(resources),
  expiries: new Uint32Array(resources),
  nonIncreasingTokens: 0,
  foreignReleases: 0,
  firstRegisteredToken: new Float64Array(resources).fill(
    params.fencing === 'stamped' || params.fencing === 'published' ? 0 : Infinity,
  ),
  breaches: 0,
  orphanedAt: new Float64Array(resources).fill(NEVER),
  maxOrphanTime: 0,
})

export const createFaultAndCauseState = (clients: number, resources: number): FaultAndCauseState => ({
  granted: new Float64Array(clients),
  paused: new Float64Array(clients),
  grant: new Float64Array(resources),
  workStart: new Float64Array(resources),
  expiry: new Float64Array(resources),
  pauseNext: 0,
  faultRequestedBy: 0,
  crashNext: false,
  pauseGeneration: 0,
  crashGeneration: 0,
  apiDownUntil: 0,
  partitionedClient: 0,
  affectedClient: 1,
  tracedSince: 0,
  lost: new Uint8Array(32),
})
