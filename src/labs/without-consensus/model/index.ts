import { sum } from '../../../base/math.ts'
import type { Millis } from '../../../base/units.ts'
import {
  consumeQuota,
  merge as mergeQuotas,
  remainingQuota,
  transferHalf,
} from '../../../engines/crdt/bounded-counter.ts'
import { counterValue, increment } from '../../../engines/crdt/counter.ts'
import { addElement, removeElement } from '../../../engines/crdt/or-set.ts'
import { writeRegister } from '../../../engines/crdt/register.ts'
import { randomIndexExcept } from '../../../engines/rng.ts'
import { recordSource } from '../../../kits/arrow-sources.ts'
import { createDispatcher } from '../../../kits/events.ts'
import { ReplicaKit } from '../../../kits/replicas/kit.ts'
import { isRunning, sendMessage } from '../../../kits/replicas/nodes.ts'
import { traceMessage } from '../../../kits/tracing.ts'
import type { Model } from '../../../sim/model.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ShopParams } from '../params.ts'
import { canReach, QuorumKit } from './quorum.ts'
import { hasTrackedUpdate, trackAtShop, trackDecision, trackMerge, trackPriceRead, trackRequest } from './tracking.ts'
import {
  canReachMajority,
  createWorld,
  demandWeights,
  evaluateRun,
  findDropReason,
  ITEM_COUNT,
  isDeepEqual,
  localValue,
  mergeShopStates,
  optimisticStrategy,
  quotaStateOf,
  type ReplicationStrategy,
  type ShopContext,
  type ShopEvent,
  type ShopState,
  type ShopWorld,
  selectedStrategy,
  strategiesByDataType,
  streams,
  traced,
} from './world.ts'

const { buyer, line, meet, replica, rights } = partRegistry.parts

/** How long a shop waits for the response to a quota request. */
const QUOTA_TIMEOUT: Millis = 1000
/** The fraction of price operations that are writes. */
const WRITE_RATIO = 0.1

const kit: ReplicaKit<ShopWorld, ShopContext> = new ReplicaKit<ShopWorld, ShopContext>({
  onStop(world, shop) {
    world.pendingRequest[shop] = 0
  },
  onStart: () => undefined,
  sideOf: (world, shop, _, { params }) => (shop >= world.states.length - params.apart ? 1 : 0),
  onNetworkChange(world, ctx) {
    const { partitioned } = world.replicas
    if (partitioned === world.wasPartitioned) return
    world.wasPartitioned = partitioned
    if (partitioned) ctx.recordPart(line.cuts, ctx.params.apart)
    else ctx.recordPart(line.heals)
    if (!partitioned) world.changedAt = ctx.now
  },
})

const prices = new QuorumKit<ShopWorld, ShopContext>((world, outcome, sloppy, ctx, readFrom) => {
  const { buyers, tracked } = world
  if (!sloppy && tracked.id !== undefined && readFrom === tracked.stops[0]!.at) trackPriceRead(world, outcome, ctx)
  if (outcome === 'refused') world.stoppedBy[world.replicas.partitioned ? 'partition' : 'closedShop'] += 1
  // The flowchart shows the outcomes of the strict quorum, plus stale reads from either quorum type.
  if (outcome === 'stale') ctx.recordPart(buyer.answersOld, buyers)
  else if (!sloppy) ctx.recordPart(outcome === 'refused' ? buyer.answersNo : buyer.answersYes, buyers)
})

/** Schedules the next buyer unless the arrival rate is 0. */
function scheduleArrival(world: ShopWorld, ctx: ShopContext): void {
  const { rate } = ctx.params
  if (rate > 0)
    ctx.after(ctx.random.arrivals.exponential(1000 / rate), { type: 'arrival', generation: world.rateGeneration })
}

/** Starts each shop's gossip timer with a random phase. */
function startGossip(world: ShopWorld, ctx: ShopContext): void {
  for (let shop = 0; shop < world.states.length; shop += 1) {
    const wait = ctx.random.partners.uniform() * ctx.params.gossipEvery
    ctx.after(wait, { type: 'gossipTimer', shop, generation: world.gossipGeneration })
  }
}

/** Picks an open shop, weighted by demand. Returns −1 if all are closed. */
function pickShop(world: ShopWorld, { params, random }: ShopContext): number {
  const weights = demandWeights(params).map((weight, shop) => (isRunning(world.replicas, shop) ? weight : 0))
  let left = random.shops.uniform() * sum(weights)
  return weights.findIndex((weight) => {
    left -= weight
    return left < 0
  })
}

/** Counts a strategy's response to a request. Rejections after selling out are not counted. */
function recordResult(
  world: ShopWorld,
  strategy: ReplicationStrategy,
  isAccepted: boolean,
  { params }: ShopContext,
): boolean {
  if (isAccepted) world.accepted[strategy] += 1
  else if (params.shared !== 'tickets' || world.accepted[strategy] < params.stock) world.rejected[strategy] += 1
  return isAccepted
}

function recordLocalDecision({ accepted }: ShopWorld, shop: number, isAccepted: boolean, ctx: ShopContext): void {
  const { params } = ctx
  ctx.recordPart(isAccepted ? replica.accepts : replica.rejects, shop + 1)
  if (isAccepted && params.shared === 'tickets' && accepted[optimisticStrategy(params)] > params.stock)
    ctx.recordPart(replica.oversells, shop + 1)
}

/** Processes a ticket sale or a like under every applicable strategy. */
function handleCounterRequest(world: ShopWorld, shop: number, ctx: ShopContext): void {
  const { params } = ctx
  const { buyers, states, accepted } = world
  const tickets = params.shared === 'tickets'
  const copy = states[shop]!
  const strategy = selectedStrategy(params)
  const before = accepted[strategy]
  const localStock = localValue(world, strategy, shop, params)
  const overwrites = recordResult(world, 'overwrite', !tickets || copy.lww.value > 0, ctx)
  const merges = recordResult(world, 'merge', !tickets || counterValue(copy.counter) < params.stock, ctx)
  const agreed = canReachMajority(world, shop) && (!tickets || accepted.majority < params.stock)
  const used = tickets ? consumeQuota(copy.rights, shop) : undefined
  const value = copy.lww.value + (tickets ? -1 : 1)
  states[shop] = {
    lww: overwrites ? writeRegister(copy.lww, value, clockOf(shop, ctx), shop) : copy.lww,
    counter: merges ? increment(copy.counter, shop) : copy.counter,
    rights: used ?? copy.rights,
    union: copy.union,
    basket: copy.basket,
  }
  if (merges) markChanged(world, ctx.now)
  recordLocalDecision(world, shop, strategy === 'overwrite' ? overwrites : merges, ctx)
  ctx.recordPart(buyer.asksCopy, buyers)
  ctx.recordPart(merges ? buyer.copyYes : buyer.copyNo, buyers, shop + 1)
  ctx.recordPart(buyer.asksAll, buyers)
  ctx.recordPart(recordResult(world, 'majority', agreed, ctx) ? buyer.majorityYes : buyer.majorityNo, buyers, shop + 1)
  if (!tickets) return
  ctx.recordPart(buyer.asksRight, buyers)
  ctx.recordPart(
    recordResult(world, 'rights', used !== undefined, ctx) ? buyer.rightYes : buyer.rightNo,
    buyers,
    shop + 1,
  )
  if (accepted[strategy] > before && accepted[strategy] > params.stock)
    ctx.recordPart(buyer.oversells, buyers, accepted[strategy], localStock, shop + 1)
  const left = remainingQuota(states[shop]!.rights, shop)
  if (used && left === 0 && world.pendingRequest[shop] === 0) ctx.recordPart(rights.runsOut, shop + 1)
  if (!used || left < params.asksBelow) requestQuota(world, shop, ctx)
}

/** Handles a sale or a like, and traces the selected strategy's response. Returns whether that accepted it. */
function serveBuyer(world: ShopWorld, shop: number, ctx: ShopContext): boolean {
  const { now, params } = ctx
  const strategy = selectedStrategy(params)
  const before = world.accepted[strategy]
  handleCounterRequest(world, shop, ctx)
  const isAccepted = world.accepted[strategy] > before
  const sale = params.shared === 'tickets' && before >= params.stock ? traced.oversold : traced.accepted
  traceMessage(world.replicas.messages, shop, shop, isAccepted ? sale : traced.rejected, now)
  return isAccepted
}

/** A shop's local time. Only shop A has clock skew. */
const clockOf = (shop: number, { now, params }: ShopContext): Millis => now + (shop === 0 ? params.clockAhead : 0)

/** Restarts the convergence timer after an update. */
function markChanged(world: ShopWorld, now: Millis): void {
  world.changedAt = now
  world.convergenceTime = -1
}

/** Adds or removes a random item in one shop's replica of the basket. */
function handleBasketRequest(world: ShopWorld, shop: number, ctx: ShopContext): void {
  const { now, random } = ctx
  const copy = world.states[shop]!
  const item = random.things.below(ITEM_COUNT)
  const bit = 1 << item
  const isAdd = random.things.bernoulli(0.5)
  const basket = (bits: number): number => (isAdd ? bits | bit : bits & ~bit)
  world.states[shop] = {
    ...copy,
    lww: writeRegister(copy.lww, basket(copy.lww.value), clockOf(shop, ctx), shop),
    union: basket(copy.union),
    basket: isAdd ? addElement(copy.basket, item, shop) : removeElement(copy.basket, item),
  }
  markChanged(world, now)
  ctx.recordPart(replica.accepts, shop + 1)
}

/** Starts a price read or write. The request's sequence number serves as the write's version. */
function handlePriceRequest(world: ShopWorld, shop: number, ctx: ShopContext): void {
  ctx.recordPart(buyer.asksHomes, world.buyers)
  prices.request(world, shop, ctx.random.things.bernoulli(WRITE_RATIO) ? world.buyers : undefined, ctx)
}

/** Sends one request to a random open shop, and follows it. A price request is always a read. */
function sendTrackedRequest(world: ShopWorld, ctx: ShopContext): void {
  const shop = pickShop(world, ctx)
  trackRequest(world, Math.max(0, shop), ctx)
  if (shop < 0) {
    trackAtShop(world, ctx, [], 'found every shop closed', 'failed')
    return
  }
  world.buyers += 1
  if (ctx.params.shared === 'price') {
    ctx.recordPart(buyer.asksHomes, world.buyers)
    prices.request(world, shop, undefined, ctx)
  } else if (ctx.params.shared === 'basket') {
    handleBasketRequest(world, shop, ctx)
    trackAtShop(world, ctx, [replica.accepts], 'updated the local replica', 'fine')
  } else trackDecision(world, shop, serveBuyer(world, shop, ctx), ctx)
}

/** Gives every shop a fresh replica for a new stock. Network faults and closed shops stay as they are. */
function startNextSale(world: ShopWorld, event: ShopEvent, ctx: ShopContext): void {
  for (const strategy of strategiesByDataType[ctx.params.shared])
    world.earlierSales[strategy] = evaluateRun(world, strategy, ctx.params)
  const { accepted, convergenceTime, pendingRequest, rejected, states, stoppedBy } = createWorld(ctx.params)
  Object.assign(world, { accepted, convergenceTime, pendingRequest, rejected, states, stoppedBy })
  world.sale += 1
  world.earlierQuotaRequests = world.quotaRequests
  trackAtShop(world, ctx, [], 'had not reached every shop when the sale ended', 'caution')
  ctx.after(ctx.params.saleEvery, event)
}

function sendGossip(world: ShopWorld, from: number, to: number, isResponse: boolean, ctx: ShopContext): void {
  const event = { type: 'gossip', from, to, copy: world.states[from]!, isResponse, sale: world.sale } as const
  const kind = isResponse ? traced.gossipResponse : traced.gossip
  if (sendMessage(world.replicas, ctx, event, from, to, kind, ctx.random.travel) > 0) return
  world.stoppedBy[findDropReason(world, from, to)] += 1
  ctx.recordPart(replica.lost, from + 1, to + 1)
}

/** Requests quota from the reachable shop with the largest known quota. */
function requestQuota(world: ShopWorld, shop: number, ctx: ShopContext): void {
  if (world.pendingRequest[shop] !== 0) return
  const known = world.states[shop]!.rights
  let richest = -1
  let max = 0
  for (let other = 0; other < world.states.length; other += 1) {
    const has = other !== shop && canReach(world.replicas, shop, other) ? remainingQuota(known, other) : 0
    if (has > max) [richest, max] = [other, has]
  }
  if (richest < 0) return
  recordSource(world.sources, partRegistry.diagrams.rights, 'asks', quotaStateOf(world, shop))
  world.quotaRequests += 1
  world.pendingRequest[shop] = world.quotaRequests
  const number = world.quotaRequests
  ctx.recordPart(rights.asks, max, shop + 1)
  sendMessage(
    world.replicas,
    ctx,
    { type: 'quotaRequest', from: shop, to: richest, requestId: number },
    shop,
    richest,
    traced.quotaRequest,
    ctx.random.travel,
  )
  ctx.after(QUOTA_TIMEOUT, { type: 'quotaTimeout', shop, requestId: number })
}

function recordReplenished(world: ShopWorld, shop: number, quota: number, from: string, ctx: ShopContext): void {
  recordSource(world.sources, partRegistry.diagrams.rights, 'gets', from)
  ctx.recordPart(rights.gets, quota, shop + 1)
}

/** Completes a quota request after its response or timeout. */
function completeQuotaRequest(world: ShopWorld, shop: number, ctx: ShopContext): void {
  world.pendingRequest[shop] = 0
  const left = remainingQuota(world.states[shop]!.rights, shop)
  if (left > 0) recordReplenished(world, shop, left, 'asking', ctx)
  else ctx.recordPart(rights.none, shop + 1)
}

/** Replaces a shop's state and records whether that replenished its quota. */
function setState(world: ShopWorld, shop: number, copy: ShopState, ctx: ShopContext): void {
  const before = remainingQuota(world.states[shop]!.rights, shop)
  const now = remainingQuota(copy.rights, shop)
  world.states[shop] = copy
  if (before === 0 && now > 0 && world.pendingRequest[shop] === 0) recordReplenished(world, shop, now, 'out', ctx)
}

/** Merges a received state, verifies that the merge is commutative and idempotent, and checks for convergence. */
function mergeReceived(world: ShopWorld, shop: number, copy: ShopState, ctx: ShopContext): void {
  const own = world.states[shop]!
  const both = mergeShopStates(own, copy)
  if (!isDeepEqual(mergeShopStates(copy, own), both) || !isDeepEqual(mergeShopStates(both, copy), both))
    world.mergeViolations += 1
  const hadUpdate = hasTrackedUpdate(world, shop)
  setState(world, shop, both, ctx)
  if (!hadUpdate && hasTrackedUpdate(world, shop)) trackMerge(world, shop, ctx)
  if (world.convergenceTime >= 0) return
  const { basket, counter } = both
  if (!world.states.every((state) => isDeepEqual(state.counter, counter) && isDeepEqual(state.basket, basket))) return
  world.convergenceTime = ctx.now - world.changedAt
  ctx.recordPart(meet.agrees, world.convergenceTime)
}

/** Simulates all replication strategies side by side on the same requests. */
export const model: Model<ShopParams, ShopWorld, ShopEvent, (typeof streams)[number]> = {
  streams,
  start(ctx) {
    const world = createWorld(ctx.params)
    scheduleArrival(world, ctx)
    if (ctx.params.shared === 'price') ctx.after(0, { type: 'hintedHandoff' })
    else startGossip(world, ctx)
    if (ctx.params.shared === 'tickets' && ctx.params.saleEvery > 0)
      ctx.after(ctx.params.saleEvery, { type: 'nextSale' })
    return world
  },
  handle: createDispatcher<ShopWorld, ShopEvent, ShopContext>({
    arrival(world, { generation }, ctx) {
      if (generation !== world.rateGeneration) return
      scheduleArrival(world, ctx)
      const shop = pickShop(world, ctx)
      if (shop < 0) return
      world.buyers += 1
      const { shared } = ctx.params
      if (shared === 'price') handlePriceRequest(world, shop, ctx)
      else if (shared === 'basket') handleBasketRequest(world, shop, ctx)
      else serveBuyer(world, shop, ctx)
    },
    gossip(world, { isResponse, copy, from, sale, to }, ctx) {
      if (sale !== world.sale) return
      if (!isRunning(world.replicas, to)) {
        world.stoppedBy.closedShop += 1
        return
      }
      ctx.recordPart(isResponse ? meet.takes : meet.merges, to + 1, from + 1)
      ctx.recordPart(replica.merges, to + 1, from + 1)
      mergeReceived(world, to, copy, ctx)
      if (isResponse) return
      ctx.recordPart(meet.answers, to + 1, from + 1)
      sendGossip(world, to, from, true, ctx)
    },
    gossipTimer(world, event, ctx) {
      const { generation, shop } = event
      if (generation !== world.gossipGeneration) return
      ctx.after(ctx.params.gossipEvery, event)
      if (!isRunning(world.replicas, shop)) return
      const to = randomIndexExcept(world.states.length, shop, ctx.random.partners)
      ctx.recordPart(meet.tells, shop + 1, to + 1)
      ctx.recordPart(replica.gossips, shop + 1)
      sendGossip(world, shop, to, false, ctx)
    },
    quotaRequest(world, { from, requestId, to }, ctx) {
      const copy = world.states[to]!
      if (requestId <= world.earlierQuotaRequests || !isRunning(world.replicas, to)) return
      const transfer = transferHalf(copy.rights, to, from)
      if (transfer !== copy.rights) {
        world.states[to] = { ...copy, rights: transfer }
        if (remainingQuota(transfer, to) === 0 && world.pendingRequest[to] === 0) ctx.recordPart(rights.runsOut, to + 1)
      }
      sendMessage(
        world.replicas,
        ctx,
        { type: 'quotaResponse', to: from, rights: transfer, requestId },
        to,
        from,
        traced.quota,
        ctx.random.travel,
      )
    },
    quotaResponse(world, { requestId, rights: transfer, to }, ctx) {
      if (requestId <= world.earlierQuotaRequests || !isRunning(world.replicas, to)) return
      const copy = world.states[to]!
      setState(world, to, { ...copy, rights: mergeQuotas(copy.rights, transfer) }, ctx)
      if (world.pendingRequest[to] === requestId) completeQuotaRequest(world, to, ctx)
    },
    quotaTimeout(world, { requestId, shop }, ctx) {
      if (world.pendingRequest[shop] === requestId) completeQuotaRequest(world, shop, ctx)
    },
    nextSale: startNextSale,
    sendOne: (world, _, ctx) => sendTrackedRequest(world, ctx),
    ...prices.handlers,
    ...kit.handlers,
  }),
  changed(world, before, ctx) {
    kit.changed(world, before, ctx)
    const { params } = ctx
    if (params.rate !== before.rate) {
      world.rateGeneration += 1
      scheduleArrival(world, ctx)
    }
    if (params.gossipEvery !== before.gossipEvery && params.shared !== 'price') {
      world.gossipGeneration += 1
      startGossip(world, ctx)
    }
  },
}
