import { codeColumn } from '../../base/table.ts'
import { MAX_CALLS } from '../../kits/requests/call-kit.ts'

// The columns of the two tables that hold the work in progress.

/** Row kind: one attempt of a call. Only these rows have an `edge` and a `call`. */
export const ATTEMPT = 0
/** Row kind: a client's whole request. Its attempts are its children. */
export const CLIENT_REQUEST = 1
/** Row kind: a health probe. */
export const PROBE = 2
/** Row kind: one delivery of a message to a worker. */
export const DELIVERY = 3

/** What a row of the request kit's table stands for. Each kind has a branch in `row-handlers.ts`. */
export type RowKind = typeof ATTEMPT | typeof CLIENT_REQUEST | typeof PROBE | typeof DELIVERY

/** Value of `edge` in a row that is not an attempt. */
export const NO_EDGE = -1

/** Value of `request` in a health probe and in every call that it causes. */
export const NO_REQUEST = 0

/** The row recorded for a step that does not belong to any row of the request table. */
export const NO_ROW = -1

/**
 * No request or delivery starts above this many live calls. The rest of the table is reserved for the downstream calls
 * of requests that were already admitted.
 */
export const ADMISSION_LIMIT = 0.9 * MAX_CALLS

/** Columns added to the request kit's table. */
export const rowColumns = {
  kind: codeColumn<RowKind>(),
  /** Number of the client request that caused the attempt. */
  request: new Int32Array(),
  edge: new Int32Array(),
  /** Index of the operation that the row's replica runs. */
  operation: new Int32Array(),
  /** The attempt's row in `logicalCalls`. */
  call: new Int32Array(),
  /** For a client request: the index of its traffic source. */
  source: new Uint8Array(),
  /** 1 if the deadline was sent with the attempt, so that the called service knows it. */
  hasDeadline: new Uint8Array(),
  /** 1 if the deadline was sent by `propagateDeadline`, in which case any service drops the expired attempt. */
  expires: new Uint8Array(),
  /** 1 if a load-aware balancer counts the attempt as in flight. */
  isBalanced: new Uint8Array(),
  /** 1 while the attempt waits for a cut link to be restored. */
  stalled: new Uint8Array(),
  /** When the replica admitted the attempt, or −1 before that. */
  admittedAt: new Float64Array(),
  /** 1 if the attempt had to wait for a worker. */
  queued: new Uint8Array(),
  /** See `Threads` in `run-queue.ts`. */
  cpuTarget: new Float64Array(),
  runQueueIndex: new Int32Array(),
  /** The part of the service time that needs no core. */
  waitAfterCpu: new Float64Array(),
  /** How many of its own calls the request has started, and how many of those have not ended. */
  callsStarted: new Int32Array(),
  callsPending: new Int32Array(),
  /** How many more times the request makes its current call, and the position of that call. */
  repeatsLeft: new Int32Array(),
  repeatedCall: new Int32Array(),
  /** Index of the request's call pattern in its operation's `patterns`. */
  pattern: new Uint8Array(),
  /** What the request has added to the CPU meter while it is processed without a run queue. */
  cpuWeight: new Float64Array(),
  /** Number of the event in which a required call failed, or 0. */
  failedBy: new Float64Array(),
  /** 1 + the row in `logicalCalls` of its newest suspended call, or 0. See `suspension.ts`. */
  newestSuspended: new Int32Array(),
  /** 1 if the request has begun one of the world's `transactions`. */
  hasTransactions: new Uint8Array(),
  /** 1 if the attempt uses the connection of a transaction, or a channel, instead of one of its own. */
  sharesConnection: new Uint8Array(),
  /** For a health probe: its index in `healthProbes`, its pod's id and its run number. */
  probe: new Uint8Array(),
  probePod: new Int32Array(),
  probeRun: new Int32Array(),
  /** For a delivery: its queue, and its message's row and generation there. */
  messageQueue: new Uint8Array(),
  message: new Int32Array(),
  messageGeneration: new Int32Array(),
}

/** A call's role in request coalescing: a leader fetches a missed cache key, and followers wait for its result. */
export const ALONE = 0
export const LEADER = 1
export const FOLLOWER = 2

/** A call from its start to its final result, including the time before, between and after its attempts. */
export const logicalCallColumns = {
  /** Row and generation of the request that makes the call. */
  caller: new Int32Array(),
  callerGeneration: new Int32Array(),
  edge: new Int32Array(),
  /** Number of the current attempt, starting at 1. */
  attempt: new Uint8Array(),
  /** The circuit breaker's generation when it allowed the attempt. */
  breakerGeneration: new Int32Array(),
  /** The cache key that it missed, or that a lookup asks for. */
  cacheKey: new Int32Array(),
  /** 1 if the call's response will be stored in the cache. It is 0 if the lookup on the cache server failed. */
  refreshes: new Uint8Array(),
  role: codeColumn<typeof ALONE | typeof LEADER | typeof FOLLOWER>(),
  /** A leader's key in its edge's `flights`. */
  flight: new Int32Array(),
  /** 1 while the call has one of its pool's permits. This and `isSuspended` are 0 again when the call ends. */
  hasPermit: new Uint8Array(),
  /** The generation of the replica that its attempt is connected to. */
  serverGeneration: new Int32Array(),
  isSuspended: new Uint8Array(),
  suspendedAt: new Float64Array(),
  /** The next entry of the list that `newestSuspended` starts. */
  olderSuspended: new Int32Array(),
}
