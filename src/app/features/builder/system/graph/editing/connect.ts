import { searchBreadthFirst } from '../../../../../../base/graph.ts'
import { type CallList, formatKey } from '../../../../../../system/format/address.ts'
import { addTraffic, setValue } from '../../../../../../system/format/edit.ts'
import { setConsumer, setProducer } from '../../../../../../system/format/edit-queues.ts'
import {
  callsOfOperation,
  consumerKey,
  indexOperations,
  isRouted,
  operationsOf,
  outgoingOf,
  targetKey,
} from '../../../../../../system/format/operations.ts'
import type { SystemSpec } from '../../../../../../system/format/types.ts'
import { pathOf } from '../../../../../../system/format/write.ts'
import { nodeTitle } from '../../builder/parts.ts'
import { CLIENTS, kindOf, nodeNames, type PlannedEdit, readEndpoint } from './graph-edit.ts'

type Loop = 'open' | 'closed'

/** What an arrow stands for, where its two ends allow a choice. */
export type ConnectionKind = CallList | 'cache' | Loop

/** Lists the kinds that can connect two nodes, the usual one first. An arrow to or from a queue has none. */
export function listConnectionKinds(spec: SystemSpec, from: string, to: string): readonly ConnectionKind[] {
  const target = kindOf(spec, to)
  if (target === 'queue' || kindOf(spec, from) === 'queue') return []
  if (from === CLIENTS) return ['open', 'closed']
  return target === 'cache' ? ['cache', 'calls', 'route'] : ['calls', 'route']
}

/** Adds a traffic source. */
export function planTraffic(spec: SystemSpec, target: string, loop: Loop): PlannedEdit {
  const title = nodeTitle(spec, target)
  if (target === CLIENTS) return { rejected: 'Drop the clients on the service that receives their requests.' }
  if (kindOf(spec, target) === 'queue')
    return { rejected: `Clients cannot publish. Connect a service to ${title}, or select it and set its own rate.` }
  const { operation, service: to } = readEndpoint(target)
  const load = loop === 'closed' ? { clients: 50, thinkTime: '1s' } : { rate: 50 }
  return {
    change: 'adding traffic',
    outcome: loop === 'closed' ? `Added 50 clients of ${title}.` : `Added 50 requests per second to ${title}.`,
    apply: (text) => addTraffic(text, { to, ...(operation !== undefined && { operation }), ...load }),
    select: CLIENTS,
  }
}

/** Adds a call or route entry. A second one to the same service gets a name. */
function planCall(spec: SystemSpec, from: string, target: string, list: CallList): PlannedEdit {
  const { operation, service: to } = readEndpoint(target)
  const caller = nodeTitle(spec, from)
  const callee = nodeTitle(spec, target)
  const siblings = indexOperations(spec)
    .get(from)!
    .calls.filter((call) => isRouted(call) === (list === 'route'))
  if (siblings.some((call) => targetKey(call) === target))
    return { rejected: `${caller} already calls ${callee}. Select the call to repeat it.` }
  const name = siblings.some((call) => (call.name ?? call.to) === to) ? `${to}-${operation ?? 'default'}` : to
  const key = formatKey({ kind: 'call', ...readEndpoint(from), list, name })
  const settings = { ...(name !== to && { to }), ...(operation !== undefined && { operation }) }
  return {
    change: 'adding a call',
    outcome: `${caller} now ${list === 'route' ? 'routes requests to' : 'calls'} ${callee}.`,
    apply: (text) => setValue(text, pathOf(key), settings),
    select: key,
  }
}

/** Keeps the responses of one call on a cache server. A call to a database is preferred. */
function planCaching(spec: SystemSpec, from: string, target: string): PlannedEdit {
  const { service: server } = readEndpoint(target)
  const caller = nodeTitle(spec, from)
  const cache = nodeTitle(spec, server)
  const calls = callsOfOperation(indexOperations(spec).get(from)!).filter(({ call }) => call.to !== server)
  const free = calls.filter(({ call }) => call.cache?.server === undefined)
  const chosen = free.find(({ call }) => kindOf(spec, call.to) === 'database') ?? free[0]
  if (!chosen)
    return {
      rejected:
        calls.length > 0
          ? `Every call of ${caller} has a cache server already. Select a call to change it.`
          : `${caller} makes no call that could be cached. Connect it to a database or service first.`,
    }
  const path = pathOf(`${chosen.key}.cache`)
  return {
    change: 'adding a cache',
    outcome: `${caller} now looks in ${cache} before it calls ${nodeTitle(spec, targetKey(chosen.call))}.`,
    apply: (text) =>
      chosen.call.cache ? setValue(text, [...path, 'server'], server) : setValue(text, path, { server, ttl: '30s' }),
    select: chosen.key,
  }
}

function planPublishing(spec: SystemSpec, from: string, queue: string): PlannedEdit {
  const producer = nodeTitle(spec, from)
  if (indexOperations(spec).get(from)!.publishes?.includes(queue))
    return { rejected: `${producer} already publishes to ${nodeTitle(spec, queue)}.` }
  return {
    change: `changing the producers of ${queue}`,
    outcome: `${producer} now publishes to ${nodeTitle(spec, queue)}.`,
    apply: (text) => setProducer(text, readEndpoint(from), queue, true),
    select: queue,
  }
}

function planConsuming(spec: SystemSpec, queue: string, to: string): PlannedEdit {
  if (kindOf(spec, to) === 'queue')
    return { rejected: 'A queue cannot publish to another queue. Put a service between the two.' }
  const previous = consumerKey(spec.queues!.find(({ name }) => name === queue)!)
  const consumer = nodeTitle(spec, to)
  if (previous === to) return { rejected: `${consumer} already consumes ${nodeTitle(spec, queue)}.` }
  return {
    change: `changing the consumer of ${queue}`,
    outcome: `${consumer} now consumes ${nodeTitle(spec, queue)} instead of ${nodeTitle(spec, previous)}.`,
    apply: (text) => setConsumer(text, queue, readEndpoint(to)),
    select: queue,
  }
}

/**
 * Connects two nodes or operations. Without a `chosen` kind, their own kinds decide, and an arrow that starts at a
 * database or cache counts as a mistake. A cycle is found when the edited text is parsed.
 */
export function planConnection(spec: SystemSpec, from: string, to: string, chosen?: ConnectionKind): PlannedEdit {
  const source = kindOf(spec, from)
  const title = nodeTitle(spec, from)
  if (to === CLIENTS)
    return { rejected: 'Clients only send requests. Connect them to a service, not the other way round.' }
  if (from === to) return { rejected: `${title} cannot be connected to itself.` }
  const kind = chosen ?? listConnectionKinds(spec, from, to)[0]
  if (source === 'clients') {
    const isClosed = kind === 'closed'
    return spec.traffic.some((traffic) => targetKey(traffic) === to && 'clients' in traffic === isClosed)
      ? { rejected: `Clients already send requests to ${nodeTitle(spec, to)}. Select them to change the load.` }
      : planTraffic(spec, to, isClosed ? 'closed' : 'open')
  }
  if (source === 'queue') return planConsuming(spec, from, to)
  if (kindOf(spec, to) === 'queue') return planPublishing(spec, from, to)
  if (!chosen && source === 'database')
    return { rejected: `${title} is a database, which makes no calls. Start the arrow at the service that queries it.` }
  if (!chosen && source === 'cache')
    return { rejected: `${title} is a cache, which makes no calls. After a miss, its caller makes the call itself.` }
  return kind === 'cache' ? planCaching(spec, from, to) : planCall(spec, from, to, kind === 'route' ? kind : 'calls')
}

/** Lists the nodes to which a node sends requests or messages. */
function listSuccessors({ queues = [], services, traffic }: SystemSpec, node: string): readonly string[] {
  if (node === CLIENTS) return traffic.map(({ to }) => to)
  const service = services.find(({ name }) => name === node)
  if (!service) return queues.filter(({ name }) => name === node).map(({ consumer }) => consumer)
  return [
    ...outgoingOf(service).map(({ call }) => call.to),
    ...operationsOf(service).flatMap(({ publishes = [] }) => publishes),
  ]
}

/** Whether an arrow leads to a node. */
export const isReached = (spec: SystemSpec, node: string): boolean =>
  [CLIENTS, ...nodeNames(spec)].some((other) => listSuccessors(spec, other).includes(node))

/** Suggests the end of a new arrow that forms no cycle: the newest node that nothing reaches, or else the newest. */
export function suggestTarget(spec: SystemSpec, from: string): string | undefined {
  const successors = new Map([CLIENTS, ...nodeNames(spec)].map((node) => [node, listSuccessors(spec, node)]))
  const { service } = readEndpoint(from)
  const reached = new Set([...successors.values()].flat())
  const possible = nodeNames(spec).filter(
    (to) =>
      !searchBreadthFirst([to], (next) => successors.get(next) ?? []).has(service) &&
      !('rejected' in planConnection(spec, from, to, listConnectionKinds(spec, from, to)[0])),
  )
  return possible.findLast((to) => !reached.has(to)) ?? possible.at(-1)
}

/** Suggests an arrow for the selected node: to it if it makes no calls or nothing reaches it, and otherwise from it. */
export function suggestConnection(
  spec: SystemSpec,
  selected: string | undefined,
): { from: string; to: string | undefined } {
  const services = spec.services.map(({ name }) => name).filter((name) => kindOf(spec, name) === 'service')
  const node = selected ?? nodeNames(spec).findLast((name) => !isReached(spec, name)) ?? services[0] ?? CLIENTS
  const isTarget = nodeNames(spec).includes(node) && !(isReached(spec, node) && services.includes(node))
  if (!isTarget) return { from: node, to: suggestTarget(spec, node) }
  const downstream = searchBreadthFirst([node], (next) => listSuccessors(spec, next))
  const callers = services.filter((name) => !downstream.has(name) && !('rejected' in planConnection(spec, name, node)))
  const from = callers.findLast((name) => isReached(spec, name)) ?? callers.at(-1)
  return { from: from ?? services.find((name) => name !== node) ?? CLIENTS, to: node }
}
