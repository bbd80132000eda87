import { append, createLinkedLists, type LinkedLists, unlink } from '../../base/linked-list.ts'
import { type Column, codeColumn, type Table, table } from '../../base/table.ts'
import type { Outcome } from '../faults.ts'
import { createLatencies, type Latencies } from '../latencies.ts'

/** Value of `caller` for a call that comes directly from a user. */
export const USER = -1
/** Value of `caller` for a call that belongs to no user request, such as a health check. */
export const MONITOR = -2

/** Call phase: created but not sent. */
export const CREATED = 0
/** Call phase: in transit to the service. */
export const SENT = 1
export const QUEUED = 2
/** Call phase: a worker is doing the service's local processing. */
export const PROCESSING = 3
/** Call phase: waiting for a downstream service while holding a worker. */
export const HOLDING_WORKER = 4
/** Call phase: waiting for a downstream service after releasing the worker. */
export const AWAITING_DOWNSTREAM = 5
/** Call phase: the service has finished with the call. */
export const FINISHED = 6

/** Where a call is in its life cycle. */
export type Phase =
  | typeof CREATED
  | typeof SENT
  | typeof QUEUED
  | typeof PROCESSING
  | typeof HOLDING_WORKER
  | typeof AWAITING_DOWNSTREAM
  | typeof FINISHED

/** Reference flag: the caller is still waiting. */
export const HELD_BY_CALLER = 1
/** Reference flag: the call is at the service or in transit to it. */
export const HELD_BY_SERVICE = 2
/** Reference flag: the lab has retained the row. */
export const HELD_BY_LAB = 4

const columns = {
  /** Call number shown in the UI. */
  number: new Int32Array(),
  /** Row of the parent call, USER or MONITOR. */
  caller: new Int32Array(),
  /** Linked list of outstanding child calls: the newest child and the next older sibling, or −1. */
  newest: new Int32Array(),
  older: new Int32Array(),
  service: new Int32Array(),
  /** Attempt number, starting at 1. */
  attempt: new Uint8Array(),
  sentAt: new Float64Array(),
  /** Number of the event that sent the call. */
  sentBy: new Float64Array(),
  /** When the caller times out, or Infinity. */
  deadline: new Float64Array(),
  /** Whether a timeout event is scheduled. It is skipped when the response is known to arrive first. */
  timed: new Uint8Array(),
  /** When a worker started the call, or 0. */
  startedAt: new Float64Array(),
  /** When local processing ends, later updated to when the response arrives. Initially 0. */
  responseAt: new Float64Array(),
  phase: codeColumn<Phase>(),
  /** Bitmask of the `HELD_BY_*` flags. The row is freed when none is set. */
  held: new Uint8Array(),
  /** 1 if an upstream caller has abandoned the call, so that further work is wasted. */
  orphan: new Uint8Array(),
  outcome: codeColumn<Outcome>(),
}

type CallColumns = typeof columns

/** Table of all live calls. */
export type Calls<Extra = unknown> = Table<CallColumns & Extra>

/** Per-service state, in columns indexed by service. */
export interface Services {
  readonly busy: Int32Array
  readonly waiting: Int32Array
  /** The calls that wait for a worker, in one list per service. */
  readonly queues: LinkedLists
  /** Number of calls that arrived at the service. */
  readonly reached: Int32Array
  readonly rejected: Int32Array
  /** Upper bound on busy workers: the pool size, or the busy count while a shrunken pool drains. */
  readonly limit: Int32Array
}

/** User request counts. Invariant: offered = succeeded + rejected + failed + waiting. */
export interface RequestCounts {
  offered: number
  succeeded: number
  rejected: number
  /** Ended with an error or by timeout. */
  failed: number
  waiting: number
  /** Responses completed after their caller had given up. */
  late: number
}

/** The request kit's simulation state. */
export interface Requests<Extra = unknown> {
  readonly calls: Calls<Extra>
  readonly services: Services
  readonly served: RequestCounts
  /** End-to-end latency of user requests. */
  readonly latencies: Latencies
  /** Number of users waiting to retry. */
  pendingRetries: number
  /** The most recently assigned call number. */
  lastNumber: number
  /** Call number reserved for the user who just arrived, or 0. */
  reservedNumber: number
  /** Incremented when the load changes, to invalidate the pending arrival. */
  generation: number
}

/** Creates idle services. `extraColumns` adds lab-specific fields to each call. */
export function createRequests<const Extra extends Readonly<Record<string, Column>>>(
  services: number,
  extraColumns: Extra,
  latencies = createLatencies(),
): Requests<Extra> {
  return {
    calls: table({ ...columns, ...extraColumns }) as Calls<Extra>,
    services: {
      busy: new Int32Array(services),
      waiting: new Int32Array(services),
      queues: createLinkedLists(services),
      reached: new Int32Array(services),
      rejected: new Int32Array(services),
      limit: new Int32Array(services),
    },
    served: { offered: 0, succeeded: 0, rejected: 0, failed: 0, waiting: 0, late: 0 },
    latencies,
    pendingRetries: 0,
    lastNumber: 0,
    reservedNumber: 0,
    generation: 0,
  }
}

/** Assigns the next call number. */
export function nextCallNumber(requests: Requests): number {
  requests.lastNumber += 1
  return requests.lastNumber
}

/** Appends a call to its service's queue. */
export function enqueueCall({ calls, services }: Requests, row: number): void {
  const service = calls.service[row]!
  append(services.queues, service, row)
  services.waiting[service]! += 1
}

/** Removes a call from any position in its service's queue. */
export function dequeueCall({ calls, services }: Requests, row: number): void {
  const service = calls.service[row]!
  unlink(services.queues, row)
  services.waiting[service]! -= 1
}
