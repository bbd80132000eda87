import type { Millis } from '../../../../base/units.ts'
import { logQuantile } from '../../../../kits/log-histogram.ts'
import type { System } from '../../model/system.ts'
import type { SystemWorld } from '../../model/world.ts'
import type { ObservedSpec } from '../../spec/types.ts'

/** A traffic source's figures in the real system and in the run so far. NaN means that the run does not have one. */
export interface ObservedData {
  readonly key: string
  readonly title: string
  readonly observed: ObservedSpec
  readonly simulated: Required<ObservedSpec>
}

export function readObserved(world: SystemWorld, { spec, topology }: System, now: Millis): readonly ObservedData[] {
  return spec.traffic.flatMap(({ observed }, index) => {
    if (!observed) return []
    const { key, operation } = topology.edges[index]!
    const { retries, total } = world.edges[index]!
    // A default operation has no histogram, but that of all clients describes a single source.
    const latencies =
      world.operations[operation]?.latencies ?? (spec.traffic.length === 1 ? world.health.latencies : undefined)
    const quantile = (fraction: number): Millis => (latencies ? logQuantile(latencies, fraction) : NaN)
    const simulated = { rate: (1000 * (total.requests - retries)) / now, median: quantile(0.5), p95: quantile(0.95) }
    return { key, title: topology.operations[operation]!.title, observed, simulated }
  })
}
