import type { Millis } from '../../../base/units.ts'
import { sourceRate } from '../../mechanisms/closed-loop/settings.ts'
import { callsPerRequest, consumerKey, type LocatedCall, operationsOf, outgoingOf, targetKey } from '../operations.ts'
import type { ClientSpec, QueueSpec, SystemSpec } from '../types.ts'

/** Bounds on what reaches a service at the declared traffic. */
export interface Inbound {
  readonly isReached: boolean
  /** False if only messages reach it. */
  readonly getsRequests: boolean
  readonly getsMessages: boolean
  /** The most attempts per second, if every caller uses all of its retries. */
  readonly rate: number
  /** Whether any request arrives with a deadline. */
  readonly getsDeadline: boolean
  /** The latest deadline that a request can arrive with, or Infinity if one can arrive without. */
  readonly latestDeadline: Millis
  /** The longest that a request runs before its caller cancels it, or Infinity if a caller never does. */
  readonly latestCancel: Millis
}

/** Returns the `Inbound` of a traffic source, which has no caller to set a deadline or cancel its requests. */
export const inboundOfClients = (rate: number): Inbound => ({
  isReached: true,
  getsRequests: true,
  getsMessages: false,
  rate,
  getsDeadline: false,
  latestDeadline: Infinity,
  latestCancel: Infinity,
})

/** Whether an attempt has a timeout of its own or inherits a deadline. */
export const canTimeOut = ({ propagateDeadline, timeout }: ClientSpec, caller: Inbound): boolean =>
  timeout > 0 || (propagateDeadline && caller.getsDeadline)

/** Whether a timeout is sent as a deadline only because the called service sheds load by it or passes it on. */
export const assumesDeadline = ({ propagateDeadline, sendsTimeout, timeout }: ClientSpec): boolean =>
  sendsTimeout === true && !propagateDeadline && timeout > 0

function send(caller: Inbound, client: ClientSpec): Inbound {
  const { cancelOnTimeout, propagateDeadline, retry, timeout } = client
  const assumed = assumesDeadline(client) ? timeout : Infinity
  return {
    isReached: caller.isReached,
    getsRequests: true,
    getsMessages: false,
    rate: caller.rate * (retry?.attempts ?? 1),
    getsDeadline: propagateDeadline ? timeout > 0 || caller.getsDeadline : assumed < Infinity,
    latestDeadline: propagateDeadline ? Math.min(timeout || Infinity, caller.latestDeadline) : assumed,
    latestCancel: (cancelOnTimeout && timeout) || Infinity,
  }
}

function merge(all: readonly Inbound[]): Inbound {
  const flows = all.filter(({ isReached }) => isReached)
  return {
    isReached: flows.length > 0,
    getsRequests: flows.some(({ getsRequests }) => getsRequests),
    getsMessages: flows.some(({ getsMessages }) => getsMessages),
    rate: flows.reduce((sum, { rate }) => sum + rate, 0),
    getsDeadline: flows.some(({ getsDeadline }) => getsDeadline),
    latestDeadline: Math.max(0, ...flows.map(({ latestDeadline }) => latestDeadline)),
    latestCancel: Math.max(0, ...flows.map(({ latestCancel }) => latestCancel)),
  }
}

/** Returns what reaches one of an operation's calls: each request counts as often as it makes the call. */
export const inboundOfCall = (inbound: Inbound, { call, operation }: LocatedCall): Inbound => ({
  ...inbound,
  rate: inbound.rate * callsPerRequest(call, operation.calls),
})

/** Returns a memoised lookup of what reaches any of the operations with these keys. */
export function createInbound({ queues = [], services, traffic }: SystemSpec): (...keys: readonly string[]) => Inbound {
  const known = new Map<string, Inbound>()
  const calls = services.flatMap(outgoingOf).map((located) => ({ ...located, target: targetKey(located.call) }))
  const producers = services.flatMap(operationsOf).filter(({ publishes }) => publishes)
  /** Messages carry no deadline, and an act can publish to any queue. */
  function ofQueue({ maxDeliveries = 1, name, rate }: QueueSpec): Inbound {
    const published = merge(
      producers.filter(({ publishes }) => publishes!.includes(name)).map(({ key }) => inboundOf(key)),
    )
    return { ...inboundOfClients(maxDeliveries * (rate + published.rate)), getsRequests: false, getsMessages: true }
  }
  function inboundOf(key: string): Inbound {
    const inbound =
      known.get(key) ??
      merge([
        ...queues.filter((queue) => consumerKey(queue) === key).map(ofQueue),
        ...traffic
          .filter((source) => targetKey(source) === key)
          .map((source) => send(inboundOfClients(sourceRate(source)), source)),
        ...calls
          .filter(({ target }) => target === key)
          .map((located) => send(inboundOfCall(inboundOf(located.operation.key), located), located.call)),
      ])
    known.set(key, inbound)
    return inbound
  }
  return (...keys) => merge(keys.map(inboundOf))
}
