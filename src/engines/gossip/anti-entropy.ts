import { type Rng, randomIndexExcept } from '../rng.ts'

/** Direction of an anti-entropy exchange: to the partner (push), from the partner (pull), or both. */
export type ExchangeMode = 'push' | 'pull' | 'pushPull'

/** Replicas of a set of versioned items. Version 0 means that the replica does not have the item. */
export interface VersionedReplicas {
  readonly nodes: number
  readonly items: number
  /** Indexed by `node * items + item`. */
  readonly versions: Int32Array
  /** Snapshot of `versions` at the start of the current cycle. */
  readonly before: Int32Array
  cycles: number
  exchanges: number
  /** Number of items transferred because the receiver's version was older or missing. */
  sent: number
}

export const createVersionedReplicas = (nodes: number, items: number): VersionedReplicas => ({
  nodes,
  items,
  versions: new Int32Array(nodes * items),
  before: new Int32Array(nodes * items),
  cycles: 0,
  exchanges: 0,
  sent: 0,
})

/** Increments the version of `item` at `node`. */
export function updateItem(replicas: VersionedReplicas, node: number, item: number): void {
  const at = node * replicas.items + item
  replicas.versions[at] = (replicas.versions[at] as number) + 1
}

/**
 * Runs one exchange using the replicas' current versions. Returns true if any item was transferred.
 * @internal Lets tests choose the partners.
 */
export function reconcile(replicas: VersionedReplicas, exchange: ExchangeMode, node: number, partner: number): boolean {
  return exchangeFrom(replicas, replicas.versions, exchange, node, partner)
}

/** Runs one synchronous cycle: each node exchanges its start-of-cycle state with a uniformly random peer. */
export function runAntiEntropyCycle(replicas: VersionedReplicas, exchange: ExchangeMode, rng: Rng): void {
  replicas.cycles += 1
  replicas.before.set(replicas.versions)
  for (let node = 0; node < replicas.nodes; node += 1) {
    exchangeFrom(replicas, replicas.before, exchange, node, randomIndexExcept(replicas.nodes, node, rng))
  }
}

/**
 * Runs one synchronous cycle with explicit [initiator, partner] pairs.
 * @internal Lets tests choose the partners.
 */
export function reconcilePairs(
  replicas: VersionedReplicas,
  exchange: ExchangeMode,
  pairs: readonly (readonly [number, number])[],
): void {
  replicas.cycles += 1
  replicas.before.set(replicas.versions)
  for (const [node, partner] of pairs) exchangeFrom(replicas, replicas.before, exchange, node, partner)
}

/** Counts the nodes that have `item` at `version` or later. */
export function countHolders(replicas: VersionedReplicas, item: number, version: number): number {
  const { items, versions } = replicas
  let count = 0
  for (let at = item; at < versions.length; at += items) if ((versions[at] as number) >= version) count += 1
  return count
}

function exchangeFrom(
  replicas: VersionedReplicas,
  source: Int32Array,
  exchange: ExchangeMode,
  node: number,
  partner: number,
): boolean {
  replicas.exchanges += 1
  const sent = replicas.sent
  if (exchange !== 'pull') send(replicas, source, node, partner)
  if (exchange !== 'push') send(replicas, source, partner, node)
  return replicas.sent > sent
}

/** Transfers the items for which `from` is ahead of `to` in `source`. The receiver retains the highest version. */
function send(replicas: VersionedReplicas, source: Int32Array, from: number, to: number): void {
  const { items, versions } = replicas
  const target = to * items
  const origin = from * items
  for (let item = 0; item < items; item += 1) {
    const version = source[origin + item] as number
    if (version <= (source[target + item] as number)) continue
    replicas.sent += 1
    if (version > (versions[target + item] as number)) versions[target + item] = version
  }
}
