import { nodeLetter } from '../../../base/units.ts'
import { recordHandlingState, recordStop, startTracking } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { QuorumOutcome } from './quorum.ts'
import { quotaStateOf, type ShopContext, type ShopWorld, selectedStrategy } from './world.ts'

const { buyer, replica } = partRegistry.parts

const locate = (shop: number, { now, params }: ShopContext) => ({
  at: now,
  object: `${selectedStrategy(params)}-${nodeLetter(shop)}`,
})

export function trackRequest(world: ShopWorld, shop: number, ctx: ShopContext): void {
  world.trackedCount = 0
  startTracking(world.tracked, shop, { ...locate(shop, ctx), parts: [], text: `arrived at shop ${nodeLetter(shop)}` })
}

/** Adds a stop at the shop that received the tracked request, if there is one. */
export function trackAtShop(
  { tracked }: ShopWorld,
  ctx: ShopContext,
  parts: readonly number[],
  text: string,
  outcome?: Tone,
): void {
  if (tracked.id !== undefined) recordStop(tracked, { ...locate(tracked.id, ctx), parts, text, outcome })
}

/** Records the selected strategy's decision on a sale or a like. A CRDT update is then followed to the other shops. */
export function trackDecision(world: ShopWorld, shop: number, isAccepted: boolean, ctx: ShopContext): void {
  const { shared, stock } = ctx.params
  const strategy = selectedStrategy(ctx.params)
  const add = (parts: readonly number[], text: string, outcome?: Tone) => trackAtShop(world, ctx, parts, text, outcome)
  if (strategy === 'rights') {
    const isTracked = world.tracked.id !== undefined
    if (isAccepted) add([buyer.asksRight, buyer.rightYes], 'was served from the shop’s quota', 'fine')
    else add([buyer.asksRight, buyer.rightNo], 'was rejected because the quota was used up', 'refused')
    if (isTracked) recordHandlingState(world.tracked, quotaStateOf(world, shop))
  } else if (strategy === 'majority') {
    if (isAccepted) add([buyer.asksAll, buyer.majorityYes], 'was approved by a majority', 'fine')
    else add([buyer.asksAll, buyer.majorityNo], 'got no majority approval', 'refused')
  } else if (!isAccepted) add([replica.rejects], 'was rejected as sold out', 'refused')
  else if (shared === 'tickets' && world.accepted[strategy] > stock)
    add([replica.accepts, replica.oversells], 'bought a ticket that was already sold', 'failed')
  else {
    add([replica.accepts], 'updated the local replica', strategy === 'merge' ? undefined : 'fine')
    world.trackedCount = world.states[shop]!.counter[shop]!
  }
}

/** Whether a shop's counter includes the tracked update. True if there is none. */
export const hasTrackedUpdate = ({ states, tracked, trackedCount }: ShopWorld, shop: number): boolean =>
  tracked.id === undefined || states[shop]!.counter[tracked.id]! >= trackedCount

/** Records that gossip has brought the tracked update to another shop. */
export function trackMerge(world: ShopWorld, shop: number, ctx: ShopContext): void {
  const isEverywhere = world.states.every((_, other) => hasTrackedUpdate(world, other))
  recordStop(world.tracked, {
    ...locate(shop, ctx),
    parts: [replica.merges],
    text: isEverywhere ? 'reached every shop by gossip' : `reached shop ${nodeLetter(shop)} by gossip`,
    outcome: isEverywhere ? 'fine' : undefined,
  })
}

export function trackPriceRead(world: ShopWorld, outcome: QuorumOutcome, ctx: ShopContext): void {
  if (outcome === 'refused')
    trackAtShop(world, ctx, [buyer.asksHomes, buyer.answersNo], 'reached no read quorum', 'refused')
  else if (outcome === 'stale')
    trackAtShop(world, ctx, [buyer.asksHomes, buyer.answersOld], 'read a stale price', 'failed')
  else trackAtShop(world, ctx, [buyer.asksHomes, buyer.answersYes], 'read the latest price', 'fine')
}
