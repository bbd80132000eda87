import { recordStop, startTracking } from '../../../kits/tracking.ts'
import type { Tone } from '../../../machine/part.ts'
import { partRegistry } from '../diagrams/parts.ts'
import { MAX_CIRCLE_NODES } from './geometry.ts'
import { type GossipContext, type GossipWorld, NEVER } from './world.ts'

const { begins, hears } = partRegistry.parts.rumor

/** The picture names single nodes only in a small cluster. */
const objectOf = ({ replicas }: GossipWorld, node: number): string =>
  replicas.nodes.used <= MAX_CIRCLE_NODES ? `n${node}` : 'cluster'

/** Follows the rumor that has just begun. */
export function trackRumor(world: GossipWorld, { now }: GossipContext): void {
  const { source, tracked } = world
  startTracking(tracked, source, {
    at: now,
    object: objectOf(world, source),
    parts: [begins],
    text: `began at n${source}`,
  })
}

/** Extends the chain to a node that its latest node has informed. */
export function trackHop(world: GossipWorld, node: number, { now }: GossipContext): void {
  world.tracked.id = node
  recordStop(world.tracked, { at: now, object: objectOf(world, node), parts: [hears], text: `reached n${node}` })
}

export function endTracking(world: GossipWorld, text: string, outcome: Tone, { now }: GossipContext): void {
  const { tracked } = world
  if (tracked.id !== undefined) recordStop(tracked, { at: now, object: 'cluster', parts: [], text, outcome })
}

/** Ends the path if the rumor has converged, or if nothing can spread it any further. */
export function checkTrackedRumor(world: GossipWorld, ctx: GossipContext): void {
  if (world.complete !== NEVER) endTracking(world, 'reached every running node', 'fine', ctx)
  else if (world.rumor.infective === 0 && world.inFlight === 0 && ctx.params.antiEntropy === 0)
    endTracking(world, 'died out before it reached every node', 'failed', ctx)
}
