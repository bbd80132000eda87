import type { Millis } from '../../../../base/units.ts'
import type { ClientSpec, SystemSpec } from '../types.ts'

/** Bounds on what reaches a service at the declared traffic. */
export interface Inbound {
  readonly isReached: boolean
  /** The most attempts per second, if every caller uses all of its retries. */
  readonly rate: number
  /** Whether any request arrives with a deadline. */
  readonly getsDeadline: boolean
  /** The latest deadline that a request can arrive with, or Infinity if one can arrive without. */
  readonly latestDeadline: Millis
  /** The longest that a request runs before its caller cancels it, or Infinity if a caller never does. */
  readonly latestCancel: Millis
}

/** What a traffic source has before it sends its own requests. */
export const inboundOfClients = (rate: number): Inbound => ({
  isReached: true,
  rate,
  getsDeadline: false,
  latestDeadline: Infinity,
  latestCancel: Infinity,
})

/** Whether an attempt has a timeout of its own or inherits a deadline. */
export const canTimeOut = ({ propagateDeadline, timeout }: ClientSpec, caller: Inbound): boolean =>
  timeout > 0 || (propagateDeadline && caller.getsDeadline)

function send(caller: Inbound, { cancelOnTimeout, propagateDeadline, retry, timeout }: ClientSpec): Inbound {
  return {
    isReached: caller.isReached,
    rate: caller.rate * (retry?.attempts ?? 1),
    getsDeadline: propagateDeadline && (timeout > 0 || caller.getsDeadline),
    latestDeadline: propagateDeadline ? Math.min(timeout || Infinity, caller.latestDeadline) : Infinity,
    latestCancel: (cancelOnTimeout && timeout) || Infinity,
  }
}

/** Returns a memoised lookup by service name. */
export function createInbound({ services, traffic }: SystemSpec): (name: string) => Inbound {
  const known = new Map<string, Inbound>()
  return function inboundOf(name: string): Inbound {
    const cached = known.get(name)
    if (cached) return cached
    const flows = [
      ...traffic.filter(({ to }) => to === name).map((source) => send(inboundOfClients(source.rate), source)),
      ...services.flatMap((caller) =>
        caller.calls.filter(({ to }) => to === name).map((call) => send(inboundOf(caller.name), call)),
      ),
    ].filter(({ isReached }) => isReached)
    const inbound: Inbound = {
      isReached: flows.length > 0,
      rate: flows.reduce((sum, { rate }) => sum + rate, 0),
      getsDeadline: flows.some(({ getsDeadline }) => getsDeadline),
      latestDeadline: Math.max(0, ...flows.map(({ latestDeadline }) => latestDeadline)),
      latestCancel: Math.max(0, ...flows.map(({ latestCancel }) => latestCancel)),
    }
    known.set(name, inbound)
    return inbound
  }
}
