import type { Millis } from '../../../base/units.ts'
import {
  type BoundedCounter,
  createBoundedCounter,
  merge as mergeQuotas,
  remainingQuota,
} from '../../../engines/crdt/bounded-counter.ts'
import { counterValue, type GCounter, merge as mergeCounters } from '../../../engines/crdt/counter.ts'
import { createORSet, hasElement, merge as mergeSets, type ORSet } from '../../../engines/crdt/or-set.ts'
import { type LWWRegister, merge as mergeRegisters } from '../../../engines/crdt/register.ts'
import type { ArrowSources } from '../../../kits/arrow-sources.ts'
import { canConnect } from '../../../kits/network.ts'
import type { ReplicaEvent } from '../../../kits/replicas/hooks.ts'
import { createReplicas } from '../../../kits/replicas/nodes.ts'
import { createTracking } from '../../../kits/tracking.ts'
import type { SimContext } from '../../../sim/model.ts'
import type { ShopParams } from '../params.ts'
import { canReach, createRegisters, latestVersionAt, type QuorumEvent } from './quorum.ts'

/** One shop's immutable replica state under all strategies. */
export interface ShopState {
  /** The last-writer-wins value: a count, or the basket as a bitmask. */
  readonly lww: LWWRegister
  /** Tickets sold or likes received, per shop. */
  readonly counter: GCounter
  readonly rights: BoundedCounter
  /** The basket as a bitmask merged by set union, which can resurrect removed items. */
  readonly union: number
  readonly basket: ORSet
}

/** Merges two replica states field by field. */
export const mergeShopStates = (a: ShopState, b: ShopState): ShopState => ({
  lww: mergeRegisters(a.lww, b.lww),
  counter: mergeCounters(a.counter, b.counter),
  rights: mergeQuotas(a.rights, b.rights),
  union: a.union | b.union,
  basket: mergeSets(a.basket, b.basket),
})

type PlainRecord = Readonly<Record<string, unknown>>

/** Compares two values of the same shape recursively. */
export function isDeepEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true
  if (typeof a !== 'object' || a === null) return false
  if (Array.isArray(a)) {
    const other = b as readonly unknown[]
    return a.every((entry, index) => entry === other[index] || isDeepEqual(entry, other[index]))
  }
  for (const key in a) if (!isDeepEqual((a as PlainRecord)[key], (b as PlainRecord)[key])) return false
  return true
}

/** A replication strategy. `rights` is escrow quotas, `homes` a strict quorum and `standIns` a sloppy quorum. */
export type ReplicationStrategy = 'overwrite' | 'union' | 'merge' | 'rights' | 'majority' | 'homes' | 'standIns'

/** The strategies that apply to each data type, in display order. */
export const strategiesByDataType: Readonly<Record<ShopParams['shared'], readonly ReplicationStrategy[]>> = {
  tickets: ['overwrite', 'merge', 'rights', 'majority'],
  likes: ['overwrite', 'merge', 'majority'],
  basket: ['overwrite', 'union', 'merge'],
  price: ['homes', 'standIns'],
}

/** The strategy that metrics and captions describe. Falls back to a default if the chosen one does not apply. */
export const selectedStrategy = ({ shared, way }: ShopParams): ReplicationStrategy =>
  strategiesByDataType[shared].includes(way) ? way : shared === 'price' ? 'homes' : 'merge'

export type ShopEvent =
  | ReplicaEvent
  | QuorumEvent
  | { readonly type: 'sendOne' | 'nextSale' }
  /** A request arrives. It is ignored if the arrival rate has changed since it was scheduled. */
  | { readonly type: 'arrival'; readonly generation: number }
  /** A shop's gossip timer fires. */
  | { readonly type: 'gossipTimer'; readonly shop: number; readonly generation: number }
  | {
      readonly type: 'gossip'
      readonly from: number
      readonly to: number
      readonly copy: ShopState
      readonly isResponse: boolean
      readonly sale: number
    }
  /** A quota request reaches a peer. */
  | { readonly type: 'quotaRequest'; readonly from: number; readonly to: number; readonly requestId: number }
  | { readonly type: 'quotaResponse'; readonly to: number; readonly rights: BoundedCounter; readonly requestId: number }
  | { readonly type: 'quotaTimeout'; readonly shop: number; readonly requestId: number }

export const streams = ['arrivals', 'shops', 'things', 'partners', 'travel', 'acts'] as const
export type ShopContext = SimContext<ShopParams, ShopEvent, (typeof streams)[number]>

/** What the trace records for the picture. A response to a buyer has the shop at both ends. */
export const traced = {
  gossip: 0,
  gossipResponse: 1,
  quotaRequest: 2,
  quota: 3,
  accepted: 4,
  oversold: 5,
  rejected: 6,
} as const

/** The number of distinct items that a basket can hold. */
export const ITEM_COUNT = 12

/** Each shop's relative demand, decreasing linearly from shop A. */
export function demandWeights({ busier, shops }: ShopParams): readonly number[] {
  const weights: number[] = []
  for (let shop = 0; shop < shops; shop += 1) weights.push(1 + ((busier - 1) * (shops - 1 - shop)) / (shops - 1))
  return weights
}

/** Divides the stock into initial quotas, equally or by demand. */
export const initialQuotas = (params: ShopParams): BoundedCounter =>
  createBoundedCounter(
    params.stock,
    demandWeights(params).map((weight) => (params.firstShare === 'demand' ? weight : 1)),
  )

/** A timestamp earlier than any write, even with clock skew. */
const INITIAL_TIMESTAMP: Millis = -1e10

const zeroCounts = (): Record<ReplicationStrategy, number> => ({
  overwrite: 0,
  union: 0,
  merge: 0,
  rights: 0,
  majority: 0,
  homes: 0,
  standIns: 0,
})

export function createWorld(params: ShopParams) {
  const { shared, shops, stock } = params
  const zeros = Array.from({ length: shops }, () => 0)
  const copy: ShopState = {
    lww: { value: shared === 'tickets' ? stock : 0, time: INITIAL_TIMESTAMP, replica: 0 },
    counter: zeros,
    rights: initialQuotas(params),
    union: 0,
    basket: createORSet(shared === 'basket' ? ITEM_COUNT : 0, shops),
  }
  return {
    replicas: createReplicas({ nodes: shops, messages: 256, extraColumns: {} }),
    /** Whether the network was partitioned after the last connectivity change. */
    wasPartitioned: false,
    states: zeros.map(() => copy),
    /** Incremented when the arrival rate or gossip interval changes, to cancel pending timers. */
    rateGeneration: 0,
    gossipGeneration: 0,
    buyers: 0,
    /** The gossip messages and price requests of the current sale that each fault has stopped. */
    stoppedBy: { partition: 0, closedShop: 0, loss: 0 },
    /** Counts the finished sales. Messages of an earlier sale are ignored. */
    sale: 0,
    /** The results of the finished sales, per strategy. */
    earlierSales: {} as Partial<Record<ReplicationStrategy, RunResult>>,
    /** The number of quota requests before the current sale. */
    earlierQuotaRequests: 0,
    /** The request that the user sent, identified by its shop. `trackedCount` is that shop's counter after it. */
    tracked: createTracking(),
    trackedCount: 0,
    /** Accepted requests and avoidable rejections, per strategy. */
    accepted: zeroCounts(),
    rejected: zeroCounts(),
    /** The ID of each shop's pending quota request, or 0. */
    pendingRequest: zeros.map(() => 0),
    sources: {} as ArrowSources,
    quotaRequests: 0,
    /** When the convergence timer last restarted. `convergenceTime` is −1 until the replicas are equal again. */
    changedAt: 0,
    convergenceTime: 0,
    /** The number of merges that were not commutative or idempotent. */
    mergeViolations: 0,
    registers: createRegisters(shops),
  }
}

export type ShopWorld = ReturnType<typeof createWorld>

/** Whether the basket contains an item under this strategy. */
function isInBasket(strategy: ReplicationStrategy, { basket, lww, union }: ShopState, item: number): boolean {
  if (strategy === 'merge') return hasElement(basket, item)
  return (((strategy === 'union' ? union : lww.value) >> item) & 1) === 1
}

const countItems = (held: (item: number) => boolean): number =>
  Array.from({ length: ITEM_COUNT }, (_, item) => item).filter(held).length

/** A strategy's counts of correct results, anomalies and avoidable rejections. */
export interface StrategyResult {
  readonly correct: number
  readonly incorrect: number
  readonly rejected: number
}

/** Evaluates a strategy across all replicas, counting tickets, likes, basket items or reads. */
export function evaluateStrategy(
  world: ShopWorld,
  strategy: ReplicationStrategy,
  { shared, stock }: ShopParams,
): StrategyResult {
  const done = world.accepted[strategy]
  const refused = world.rejected[strategy]
  if (shared === 'tickets')
    return { correct: Math.min(done, stock), incorrect: Math.max(0, done - stock), rejected: refused }
  if (shared === 'price') {
    const { fresh, rejected: turned, stale } = world.registers[strategy === 'homes' ? 0 : 1]!
    return { correct: fresh, incorrect: stale, rejected: turned }
  }
  const all = world.states.reduce(mergeShopStates)
  if (shared === 'basket') {
    const wrong = countItems((item) => isInBasket(strategy, all, item) !== hasElement(all.basket, item))
    return { correct: ITEM_COUNT - wrong, incorrect: wrong, rejected: refused }
  }
  const likes = strategy === 'overwrite' ? all.lww.value : strategy === 'merge' ? counterValue(all.counter) : done
  return { correct: likes, incorrect: done - likes, rejected: refused }
}

/** A strategy's results over all sales. `forgotten` sales are missing from the ticket count. */
export type RunResult = Readonly<Record<'correct' | 'incorrect' | 'rejected' | 'forgotten', number>>

/** Adds a strategy's results in the current sale to those of the finished ones. */
export function evaluateRun(world: ShopWorld, strategy: ReplicationStrategy, params: ShopParams): RunResult {
  const { correct, incorrect, rejected } = evaluateStrategy(world, strategy, params)
  const earlier = world.earlierSales[strategy] ?? { correct: 0, incorrect: 0, rejected: 0, forgotten: 0 }
  const overwrites = params.shared === 'tickets' && strategy === 'overwrite'
  const counted = overwrites ? params.stock - world.states.map(({ lww }) => lww).reduce(mergeRegisters).value : 0
  return {
    correct: earlier.correct + correct,
    incorrect: earlier.incorrect + incorrect,
    rejected: earlier.rejected + rejected,
    forgotten: earlier.forgotten + (overwrites ? world.accepted.overwrite - counted : 0),
  }
}

/** Returns why the network dropped a message that was just sent. */
export const findDropReason = ({ replicas }: ShopWorld, from: number, to: number): 'loss' | 'partition' =>
  canConnect(replicas.network, from, to) ? 'loss' : 'partition'

/** Whether this shop can reach a majority of all shops, including itself. */
export const canReachMajority = ({ states, replicas: all }: ShopWorld, shop: number): boolean =>
  states.filter((_, other) => canReach(all, shop, other)).length * 2 > states.length

/** A shop's local value: tickets or quota left, likes, basket size or price version. NaN if unavailable. */
export function localValue(
  world: ShopWorld,
  strategy: ReplicationStrategy,
  shop: number,
  { shared, stock }: ShopParams,
): number {
  const copy = world.states[shop]!
  const sold = shared === 'tickets'
  switch (strategy) {
    case 'homes':
    case 'standIns':
      return latestVersionAt(world.registers[strategy === 'homes' ? 0 : 1]!, shop)
    case 'majority':
      return canReachMajority(world, shop) ? (sold ? stock - world.accepted.majority : world.accepted.majority) : NaN
    case 'rights':
      return remainingQuota(copy.rights, shop)
    default:
      if (shared === 'basket') return countItems((item) => isInBasket(strategy, copy, item))
      if (strategy === 'overwrite') return copy.lww.value
      return sold ? stock - counterValue(copy.counter) : counterValue(copy.counter)
  }
}

/** The strategy in the replication diagram, which covers the two that decide locally. */
export const optimisticStrategy = ({ way }: ShopParams): ReplicationStrategy => (way === 'overwrite' ? way : 'merge')

/** A shop's state in the quota diagram. */
export function quotaStateOf({ pendingRequest, states }: ShopWorld, shop: number): 'asking' | 'inHand' | 'out' {
  if (pendingRequest[shop]) return 'asking'
  return remainingQuota(states[shop]!.rights, shop) > 0 ? 'inHand' : 'out'
}
