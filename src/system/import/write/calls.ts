import { isMap, type YAMLMap } from 'yaml'
import { noticeIf } from '../../../formats/config/config.ts'
import {
  type CallNode,
  deleteCall,
  deletePair,
  find,
  forgetGuess,
  keyOf,
  listCallNodes,
  listOwners,
  mapAt,
  pairsOf,
  setPair,
} from '../../format/edit.ts'
import { operationKey } from '../../format/operations.ts'
import type { ImportedCall } from '../graph.ts'
import { createNamer, findReachable, type Settings } from '../topology.ts'
import { callerKey, type Draft, link, ownerPath, reach, serviceOf, targetOperationKey } from './draft.ts'

/** The keys of a call that say what is called and how often, as opposed to how the caller protects itself. */
const SHAPE = [
  'to',
  'operation',
  'probability',
  'repeat',
  'counts',
  'batch',
  'transaction',
  'stage',
  'weight',
  'failover',
  'guessed',
]

const withoutShape = (settings: Settings): Settings =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !SHAPE.includes(key)))

/** Drops a measured `timeout` or `retry` if one is already declared, because traces show only part of a policy. */
const yieldTo = (declared: Settings, { isMeasured }: ImportedCall, settings: Settings): Settings =>
  Object.fromEntries(
    Object.entries(settings).filter(([key]) => !(isMeasured && ['timeout', 'retry'].includes(key) && key in declared)),
  )

const oneLine = (text: string): string => text.replace(/[\s\p{Cc}]+/gu, ' ')

const calleeKey = ({ operation, to }: ImportedCall): string => operationKey({ service: to, operation })

const isDetailed = ({ operation, settings }: CallNode): boolean =>
  operation !== undefined || find(settings, ['operation']) !== undefined

const settingsOf = (node: CallNode): Settings => (isMap(node.settings) ? (node.settings.toJSON() as Settings) : {})

const mapOf = (draft: Draft, { list, name, operation, service }: CallNode): YAMLMap =>
  mapAt(draft.document, [
    ...ownerPath({ from: service, ...(operation !== undefined && { fromOperation: operation }) }),
    list,
    name,
  ])

export const describeCall = (draft: Draft, { from, to }: Pick<ImportedCall, 'from' | 'to'>): string =>
  `${draft.titles([from])} → ${draft.titles([to])}`

function putWeight(draft: Draft, map: YAMLMap, { guessedWeight = 1, weight }: ImportedCall): void {
  if (typeof weight === 'number') draft.put(map, { weight })
  else if (weight && !map.has('weight')) draft.guess(map, 'weight', guessedWeight)
}

/** Records what the source leaves open: whether a new call is required, how often it is made and its timeout. */
function markAssumptions(draft: Draft, map: YAMLMap, call: ImportedCall): void {
  const { isMeasured, isOwnBroker, isProxied, weight } = call
  const isRequired = isProxied || isOwnBroker || weight === 'guessed'
  const open = {
    ...(!isRequired && { optional: false }),
    ...(!isRequired && !isMeasured && weight === undefined && { probability: '100%' }),
    timeout: 0,
  }
  for (const [key, value] of Object.entries(open)) if (!map.has(key)) draft.markGuessed(map, key, value)
}

/** Adds a call under the name of its service, or under another name if the caller already uses that one. */
function addCall(draft: Draft, call: ImportedCall, inherited: Settings): CallNode {
  const { comment, from, fromOperation, operation, settings, to, weight } = call
  const owner = draft.block(...ownerPath(call))
  const taken = ['calls', 'route']
    .flatMap((key) => (owner.has(key) ? pairsOf(draft.block(...ownerPath(call), key)) : []))
    .map(keyOf)
  const name = taken.includes(to)
    ? createNamer([...taken, ...draft.names('services')])(`${to}-${operation ?? 'default'}`)
    : to
  const target = { ...(name !== to && { to }), ...(operation !== undefined && { operation }) }
  const map = draft.node(
    { ...target, ...inherited, ...yieldTo(inherited, call, settings) },
    comment && ` ${oneLine(comment)}`,
  ) as YAMLMap
  const list = weight === undefined ? 'calls' : 'route'
  putWeight(draft, map, call)
  markAssumptions(draft, map, call)
  if (call.isAssumed) draft.assumed.add(map)
  setPair(draft.document, draft.block(...ownerPath(call), list), name, map)
  return { service: from, operation: fromOperation, list, name, owner, key: undefined, settings: map, to }
}

/**
 * Applies imported settings to an existing call. An imported route entry can move the call from `calls` to `route`, and
 * a measured call can move an entry with a guessed weight back to `calls`.
 */
function updateCall(draft: Draft, node: CallNode, call: ImportedCall, isSame: boolean): CallNode {
  const isAssumed = isMap(node.settings) && !!node.settings.comment?.startsWith(' assumed')
  const changesList =
    node.list === 'calls'
      ? typeof call.weight === 'number' || (call.weight && isAssumed)
      : call.isMeasured && call.weight === undefined && draft.isGuessed(node.settings, 'weight')
  if (isSame && changesList) {
    deleteCall(node)
    return addCall(draft, call, withoutShape(settingsOf(node)))
  }
  if (call.isMeasured && isAssumed) {
    mapOf(draft, node).comment = null
    draft.assumed.delete(node.settings)
  }
  if (isSame && call.isMeasured) forgetGuess(node.settings, 'probability')
  if (isSame && call.isMeasured && node.list === 'calls')
    for (const key of ['probability', 'repeat', 'counts', 'batch'])
      if (!(key in call.settings)) deletePair(node.settings, key)
  // A route's weights already say how often its entries are called.
  const settings = isSame && !(call.isMeasured && node.list === 'route') ? call.settings : withoutShape(call.settings)
  const replaced =
    Object.keys(settings).length > 0 ? draft.put(mapOf(draft, node), yieldTo(settingsOf(node), call, settings)) : []
  if (replaced.length > 0) draft.notices.push(`Replaced in ${describeCall(draft, call)}: ${replaced.join(', ')}.`)
  if (isSame && node.list === 'route') putWeight(draft, mapOf(draft, node), call)
  return node
}

/** Sorts calls by their distance from the entry points, so that the call dropped from a cycle is its back edge. */
function sortByDistance(calls: readonly ImportedCall[], starts: readonly string[]): readonly ImportedCall[] {
  const called = new Set(calls.map(({ to }) => to))
  const roots = calls.map(({ from }) => from).filter((name) => !called.has(name))
  const order = findReachable(calls, starts.length > 0 ? starts : roots)
  const rank = ({ from }: ImportedCall): number => (order.includes(from) ? order.indexOf(from) : order.length)
  return calls.toSorted((a, b) => rank(a) - rank(b))
}

/**
 * Merges the calls of one source. A call between two services and the calls between their operations are the same
 * calls, so they share their timeouts and retries. Returns the calls whose evidence is too weak to add them.
 */
export function writeCalls(
  draft: Draft,
  calls: readonly ImportedCall[],
  entryPoints: readonly string[],
): readonly ImportedCall[] {
  const nodes = [...listCallNodes(draft.document)]
  const declaring = new Set(nodes.map(({ service }) => service))
  const links = draft.links()
  // Traces can show the same call twice: inside a transaction and outside it.
  const measured = new Set<CallNode>()
  const offers: ImportedCall[] = []
  for (const call of sortByDistance(calls, [...entryPoints, ...draft.starts().map(serviceOf)])) {
    const { from, fromOperation, isAssumed, isOffered, operation, origin, to } = call
    const between = nodes.filter((node) => node.service === from && node.to === to)
    const isSame = (node: CallNode): boolean =>
      node.operation === fromOperation && targetOperationKey(to, node.settings) === calleeKey(call)
    const candidates = (fromOperation ?? operation) === undefined ? between : between.filter(isSame)
    const unmeasured = candidates.filter((node) => !measured.has(node))
    const matching = call.isMeasured
      ? unmeasured.filter((node) => !isSame(node) || node === unmeasured.find(isSame))
      : candidates
    for (const node of isOffered ? [] : matching) {
      const updated = updateCall(draft, node, call, isSame(node))
      nodes[nodes.indexOf(node)] = updated
      if (call.isMeasured) measured.add(updated)
    }
    if (matching.length > 0) continue
    if (reach(links, [calleeKey(call)]).has(callerKey(call))) {
      if (!isOffered)
        draft.notices.push(`${origin}: ${describeCall(draft, call)} was left out, because calls cannot form a cycle.`)
    } else if (isOffered || (isAssumed && declaring.has(from))) offers.push(call)
    else {
      const general = between.find((node) => !isDetailed(node) && !measured.has(node))
      nodes.push(addCall(draft, call, general ? withoutShape(settingsOf(general)) : {}))
      if (call.isMeasured) measured.add(nodes.at(-1)!)
      link(links, callerKey(call), calleeKey(call))
    }
  }
  return offers
}

/** Reports the assumed calls and routes that are still there after every source has been merged. */
export function reportAssumedCalls(draft: Draft): void {
  const nodes = listCallNodes(draft.document).filter(({ settings }) => draft.assumed.has(settings))
  const calls = nodes.map(({ service, to }) => describeCall(draft, { from: service, to }))
  const routed = nodes.filter(({ settings }) => draft.isGuessed(settings, 'weight'))
  const proxies = draft.titles([...new Set(routed.map(({ service }) => service))])
  draft.notices.push(
    ...noticeIf(calls[0], `Calls assumed from addresses and dependencies: ${calls.join(', ')}.`),
    ...noticeIf(routed[0], `${proxies}: A proxy sends each request to one backend. The shares are guessed.`),
  )
}

/** Removes the calls between two services that measured calls between their operations have replaced. */
export function removeReplacedCalls(draft: Draft, measured: readonly ImportedCall[]): void {
  const reached = reach(draft.links(), draft.starts())
  for (const node of listCallNodes(draft.document)) {
    const isReplaced = ({ from, fromOperation, operation, to }: ImportedCall): boolean =>
      from === node.service &&
      to === node.to &&
      (fromOperation === undefined ? operation !== undefined : !reached.has(from))
    if (!isDetailed(node) && measured.some(isReplaced)) deleteCall(node)
  }
}

/** Adds a call that the user chose to each of the caller's operations that receives requests. */
export function writeChosenCall(draft: Draft, call: ImportedCall): void {
  const reached = reach(draft.links(), draft.starts())
  const owners = listOwners(draft.document).filter(
    (place) => place.service === call.from && reached.has(operationKey(place)),
  )
  const calls = owners.map(({ operation }) => ({
    ...call,
    ...(operation !== undefined && { fromOperation: operation }),
  }))
  writeCalls(draft, calls.length > 0 ? calls : [call], [])
}
