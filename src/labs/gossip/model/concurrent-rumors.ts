import { createRumor, receiveRumor } from '../../../engines/gossip/rumor.ts'
import type { GossipParams } from '../params/index.ts'
import { recordOutcome } from './outcomes.ts'
import { createTotals, type GossipContext, type GossipWorld, NEVER, type RumorSpread } from './world.ts'

/** Each rumor costs as much to simulate as the first, so a large cluster gets fewer of them. */
const MAX_CONCURRENT = 32
const MAX_NODE_STATES = 2048

/**
 * The rumors of a rate are separate updates. Those of an interval are versions of one value, and replace each other.
 */
export const areIndependent = ({ rumorRate }: GossipParams): boolean => rumorRate > 0

const hasRoom = ({ concurrent, replicas }: GossipWorld): boolean =>
  concurrent.length < Math.min(MAX_CONCURRENT, MAX_NODE_STATES / replicas.nodes.used)

const isBeingSent = ({ inFlight, rumor }: RumorSpread): boolean => rumor.infective > 0 || inFlight > 0

/** Whether a rumor can still reach a node that lacks it. */
export const isOnItsWay = (spread: RumorSpread, { antiEntropy }: GossipParams): boolean =>
  spread.complete === NEVER && (isBeingSent(spread) || (antiEntropy > 0 && spread.rumor.informed > 0))

/** Counts the rumors, including the one being shown, that stopped spreading before they reached every running node. */
export function countIncompleteRumors(world: GossipWorld, params: GossipParams): number {
  const isIncomplete = world.number !== 0 && world.complete === NEVER && world.rumor.informed < world.replicas.up
  return world.incompleteRumors + Number(isIncomplete && !isOnItsWay(world, params))
}

/** Whether a rumor has converged, but its nodes have yet to apply their stop rule. */
const isWindingDown = (spread: RumorSpread, { config }: GossipWorld): boolean =>
  spread.complete !== NEVER && config.interest !== 'kept' && isBeingSent(spread)

/** Returns the rumor that a message belongs to, unless it has ended. */
export const findSpread = (world: GossipWorld, number: number): RumorSpread | undefined =>
  number === world.number ? world : world.concurrent.find((spread) => spread.number === number)

/** Starts a rumor that is not drawn. It is skipped if too many are spreading, so that none of them is cut short. */
export function beginConcurrentRumor(world: GossipWorld, { now }: GossipContext, source: number): void {
  if (!hasRoom(world)) return
  const rumor = createRumor(world.replicas.capacity)
  receiveRumor(rumor, source, now)
  world.concurrentBegun += 1
  const number = -world.concurrentBegun
  world.concurrent.push({
    rumor,
    number,
    source,
    began: now,
    complete: NEVER,
    inFlight: 0,
    ownTotals: createTotals(),
    hasOutcome: false,
  })
}

/** Lets the current rumor go on without being drawn. Returns false if it has ended, or if the next one replaces it. */
export function keepSpreading(world: GossipWorld, { params }: GossipContext): boolean {
  if (!areIndependent(params) || !(isOnItsWay(world, params) || (isWindingDown(world, world) && hasRoom(world))))
    return false
  const { began, complete, hasOutcome, inFlight, number, ownTotals, rumor, source } = world
  world.concurrent.push({ began, complete, hasOutcome, inFlight, number, ownTotals, rumor, source })
  return true
}

/** Adds the running nodes that a rumor has ended without reaching to the run's misses, and returns their number. */
export function countMissedNodes(world: GossipWorld, { began, complete, number, rumor }: RumorSpread): number {
  const missed = number !== 0 && complete === NEVER ? world.replicas.up - rumor.informed : 0
  if (missed > 0) world.incompleteRumors += 1
  world.missedNodes += missed
  if (rumor.informed <= 1) world.unspreadNodes += missed
  world.missedSince += missed * began
  return missed
}

/** Removes the concurrent rumors that have ended. */
export function settleConcurrentRumors(world: GossipWorld, { now, params }: GossipContext): void {
  const remaining: RumorSpread[] = []
  for (const spread of world.concurrent) {
    if (spread.complete === NEVER && spread.rumor.informed >= world.replicas.up) spread.complete = now
    if (!isOnItsWay(spread, params)) recordOutcome(world, spread, now)
    if (isOnItsWay(spread, params) || isWindingDown(spread, world)) remaining.push(spread)
    else {
      countMissedNodes(world, spread)
      if (spread.began > (world.endedConcurrent?.began ?? -1)) world.endedConcurrent = spread
    }
  }
  world.concurrent = remaining
}
