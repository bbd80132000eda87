import type { Millis } from '../../../base/units.ts'
import { logQuantile } from '../../../kits/log-histogram.ts'
import { MAX_DIFFERENCE, MIN_REQUESTS } from '../../format/observed-limits.ts'
import type { ObservedSpec } from '../../format/types.ts'
import type { System } from '../../model/system.ts'
import type { SystemWorld } from '../../model/world.ts'

/** A traffic source's figures in the real system and in the run so far. NaN means that the run does not have one. */
export interface ObservedData {
  readonly key: string
  readonly title: string
  readonly observed: ObservedSpec
  readonly simulated: Figures
  /** The simulated requests so far, without retries. */
  readonly requests: number
  /** The relative difference of each figure: simulated / observed − 1. NaN if either is missing. */
  readonly differences: Figures
  readonly mismatches: readonly Figure[]
  /** `incomplete` means that the run lacks an observed figure, and that the others are close. */
  readonly verdict: 'tooFew' | 'mismatch' | 'incomplete' | 'close'
}

type Figure = Exclude<keyof ObservedSpec, 'mismatch'>
type Figures = Readonly<Record<Figure, number>>

const FIGURES: readonly Figure[] = ['rate', 'median', 'p95']

function compare(
  observed: ObservedSpec,
  simulated: Figures,
  requests: number,
): Pick<ObservedData, 'differences' | 'mismatches' | 'verdict'> {
  const differenceOf = (figure: Figure): number => simulated[figure] / (observed[figure] || NaN) - 1
  const differences = { rate: differenceOf('rate'), median: differenceOf('median'), p95: differenceOf('p95') }
  if (requests < MIN_REQUESTS) return { differences, mismatches: [], verdict: 'tooFew' }
  const mismatches = FIGURES.filter((figure) => Math.abs(differences[figure]) > MAX_DIFFERENCE)
  const isIncomplete = FIGURES.some((figure) => observed[figure] !== undefined && Number.isNaN(differences[figure]))
  return { differences, mismatches, verdict: mismatches[0] ? 'mismatch' : isIncomplete ? 'incomplete' : 'close' }
}

export function readObserved(world: SystemWorld, { spec, topology }: System, now: Millis): readonly ObservedData[] {
  return spec.traffic.flatMap(({ observed }, index) => {
    if (!observed) return []
    const { key, operation } = topology.edges[index]!
    const { retries, total } = world.edges[index]!
    // A default operation has no histogram. With a single traffic source, use the histogram of all client requests.
    const latencies =
      world.operations[operation]?.latencies ?? (spec.traffic.length === 1 ? world.health.latencies : undefined)
    const quantile = (fraction: number): Millis => (latencies ? logQuantile(latencies, fraction) : NaN)
    const requests = total.requests - retries
    const simulated = { rate: (1000 * requests) / now, median: quantile(0.5), p95: quantile(0.95) }
    const { title } = topology.operations[operation]!
    return { key, title, observed, simulated, requests, ...compare(observed, simulated, requests) }
  })
}
