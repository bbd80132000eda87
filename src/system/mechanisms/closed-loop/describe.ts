import { formatDuration } from '../../../base/units.ts'
import type { ClosedLoopSpec, TrafficSpec } from '../../format/types.ts'
import type { Observed } from '../observed.ts'

/** A thundering herd is reported if a second has at least `clients` requests and `factor` times the mean rate. */
const HERD = { factor: 2, clients: 10 }
/**
 * A second without requests indicates synchronised clients if evenly spread ones would have sent at least this many.
 */
const MIN_MISSING = 6

/** Whether think times vary so little that clients stay synchronised after receiving responses together. */
export const canSynchronize = (source: TrafficSpec): source is TrafficSpec & ClosedLoopSpec =>
  'clients' in source && source.thinkDistribution === 'constant' && source.thinkJitter < source.thinkTime / 2

/** Names a thundering herd, in a second in which it arrives or fails, or in the silence between two waves. */
export function describeHerd({ plan, world }: Observed): string | undefined {
  for (const [index, source] of plan.spec.traffic.entries()) {
    if (!canSynchronize(source)) continue
    const { population, recent, thinking } = world.edges[index]!
    const clients = Math.max(recent.requests, recent.failed) - world.health.edges[index]!.recent.retries
    const perSecond = (count: number): number => (1000 * count) / source.thinkTime
    const isSilent = recent.requests === 0 && perSecond(thinking) >= MIN_MISSING
    if (isSilent || clients >= Math.max(HERD.clients, HERD.factor * perSecond(population)))
      return `Clients return together after a fixed ${formatDuration(source.thinkTime)}: a thundering herd.`
  }
  return undefined
}
