import { createLinkedLists, type LinkedLists } from '../../../base/linked-list.ts'
import type { Millis } from '../../../base/units.ts'

/** The far end of a connection: a service, the slot of its replica and the generation of that replica's process. */
export interface Connection {
  readonly server: number
  readonly target: number
  readonly generation: number
}

/** One replica's instance of a pool. */
export interface ProcessPool {
  /** Whether the replica's process exists. */
  isOpen: boolean
  /** Calls and transactions that hold a connection or have been promised one. */
  permits: number
  inUse: number
  /** Whether the server's connection limit stopped the last attempt to fill the pool to its size. */
  isCapped: boolean
  /** How many connections it has ever opened. */
  opened: number
  /** For each idle connection, least recently used first: the server's slot, and when it became idle. */
  readonly idleTo: number[]
  readonly idleSince: Millis[]
  /** When the pending timer fires, or Infinity. */
  timerAt: Millis
}

export interface PoolState {
  /** The pool instance of each calling replica, indexed by slot. */
  readonly processes: readonly ProcessPool[]
  /** The rows of `logicalCalls` that wait for a connection, in one list per slot. */
  readonly waiters: LinkedLists
  waiting: number
  timeouts: number
  /** Attempts that reused a connection which the server was closing. */
  resets: number
}

/** The connections to one service. */
export interface ServerState {
  /** The number of open connections to each replica, indexed by slot. */
  readonly open: Int32Array
  refused: number
  refusedAt: Millis
}

export const createPoolState = (slots: number): PoolState => ({
  processes: Array.from({ length: slots }, () => ({
    isOpen: false,
    permits: 0,
    inUse: 0,
    isCapped: false,
    opened: 0,
    idleTo: [],
    idleSince: [],
    timerAt: Infinity,
  })),
  waiters: createLinkedLists(slots),
  waiting: 0,
  timeouts: 0,
  resets: 0,
})

export const createServerState = (slots: number): ServerState => ({
  open: new Int32Array(slots),
  refused: 0,
  refusedAt: -Infinity,
})

export const countOpen = ({ open }: ServerState): number => open.reduce((sum, count) => sum + count, 0)

/** Sums a pool's connections over the calling replicas. `running` is the number of those that have a process. */
export function countPooled({ processes }: PoolState): { idle: number; inUse: number; running: number } {
  const sum = { idle: 0, inUse: 0, running: 0 }
  for (const { idleTo, inUse, isOpen } of processes) {
    sum.idle += idleTo.length
    sum.inUse += inUse
    sum.running += Number(isOpen)
  }
  return sum
}

/** How long a refused connection is reported. It exceeds the pools' reconnect interval, so the report does not flap. */
const RECENT: Millis = 2000

export const isRefusing = (server: ServerState | undefined, now: Millis): boolean =>
  server !== undefined && now - server.refusedAt <= RECENT
