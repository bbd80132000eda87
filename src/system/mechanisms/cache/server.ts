import { formatPercent } from '../../../base/units.ts'
import type { EdgePlan, Plan } from '../../model/plan.ts'
import type { SystemWorld } from '../../model/world.ts'

/** Describes reads that fall back to the origin service because their cache server is failing or has lost entries. */
interface Fallback {
  /** The edge that carries the lookups to the cache server. */
  readonly edge: EdgePlan
  readonly kind: 'failing' | 'emptied'
  /** The ratio of the last second's reads that missed, as a percentage. */
  readonly missed: string
  /** Number of the event that caused it, or 0. */
  readonly cause: number
}

/** Finds a cache server in front of a service that made most reads miss in the last second. */
export function findFallback(world: SystemWorld, { edges }: Plan, service: number): Fallback | undefined {
  for (const { index, lookups, to } of edges) {
    if (to !== service || lookups === undefined) continue
    const { cacheHits, cacheMisses } = world.health.edges[index]!.recent
    if (cacheMisses <= cacheHits) continue
    const edge = edges[lookups]!
    const missed = formatPercent(cacheMisses / (cacheHits + cacheMisses))
    const { cutBy, recent } = world.edges[lookups]!
    const { errorsBy, lostReplicaBy, slowedBy } = world.services[edge.to]!
    const { flushedBy } = world.edges[index]!
    if (recent.failed + world.health.edges[lookups]!.recent.rejected > recent.succeeded)
      return { edge, kind: 'failing', missed, cause: cutBy || errorsBy || slowedBy || lostReplicaBy }
    if (flushedBy > 0) return { edge, kind: 'emptied', missed, cause: flushedBy }
  }
  return undefined
}

/** Finds a call to a service whose cache has been flushed, and made most reads miss in the last second. */
export const findFlushedCache = (world: SystemWorld, { edges }: Plan, service: number): EdgePlan | undefined =>
  edges.find(({ index, to }) => {
    const { cacheHits, cacheMisses } = world.health.edges[index]!.recent
    return to === service && cacheMisses > cacheHits && world.edges[index]!.flushedBy > 0
  })
