import type { Millis } from '../../../base/units.ts'
import { SUSCEPTIBLE } from '../../../engines/gossip/rumor.ts'
import type { GossipWorld, RumorOutcome, RumorSpread } from './world.ts'

/** A minute's rumors at the slider's highest rate, and more than can end in one event. */
const MAX_OUTCOMES = 64
/** The number of equal parts of a rumor's age. Its progress has a point for each part in which it reached a node. */
const PARTS = 24

/** Describes how far a rumor has come. Each point of its progress is exact, but omits nodes that have since stopped. */
export function measureSpread({ replicas }: GossipWorld, spread: RumorSpread, now: Millis): RumorOutcome {
  const { began, ownTotals, rumor } = spread
  const age = now - began
  const counts = new Uint32Array(PARTS + 1)
  const latest = new Float64Array(PARTS + 1)
  for (let node = 0; node < replicas.nodes.used; node += 1) {
    if (rumor.state[node] === SUSCEPTIBLE) continue
    const wait = rumor.receivedAt[node]! - began
    const part = wait > 0 ? Math.ceil(PARTS * (wait / age)) : 0
    counts[part]! += 1
    latest[part] = Math.max(latest[part]!, wait)
  }
  const ages: Millis[] = []
  const shares: number[] = []
  let informed = 0
  counts.forEach((count, part) => {
    informed += count
    if (count === 0 && part > 0 && part < PARTS) return
    ages.push(part === PARTS ? age : latest[part]!)
    shares.push(informed / Math.max(1, replicas.up))
  })
  return { age, ages, shares, missed: replicas.up - informed, hasLoss: ownTotals.lost > 0 }
}

/** Records, once, that a rumor has reached every running node or has stopped short. It does not affect the run. */
export function recordOutcome(world: GossipWorld, spread: RumorSpread, now: Millis): void {
  if (spread.number === 0 || spread.hasOutcome || world.replicas.up === 0) return
  spread.hasOutcome = true
  world.outcomeCount += 1
  world.outcomes.push(measureSpread(world, spread, now))
  if (world.outcomes.length > MAX_OUTCOMES) world.outcomes.shift()
  world.medianTime = findMedian(world.outcomes.filter(({ hasLoss }) => !hasLoss))?.age ?? NaN
}

/** Of the rumors that reached every node, returns the one with the median time. */
export function findMedian(outcomes: readonly RumorOutcome[]): RumorOutcome | undefined {
  const complete = outcomes.filter(({ missed }) => missed === 0).sort((a, b) => a.age - b.age)
  return complete[(complete.length - 1) >> 1]
}
