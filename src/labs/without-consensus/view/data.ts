import type { Millis } from '../../../base/units.ts'
import type { Point, XYPlot } from '../../../contract/chart.ts'
import { xyPlot } from '../../../contract/declare.ts'
import type { View } from '../../../contract/lab.ts'
import { staleReadProbability } from '../../../engines/crdt/quorum.ts'
import { isRunning } from '../../../kits/replicas/nodes.ts'
import { messagesBetween, type TracedMessage } from '../../../kits/tracing.ts'
import { exp } from '../../../sim/exact.ts'
import { AGE_BUCKET_COUNT, AGE_BUCKET_WIDTH, PRIMARY_COUNT } from '../model/quorum.ts'
import {
  evaluateStrategy,
  localValue,
  mergeShopStates,
  type ReplicationStrategy,
  type ShopWorld,
  type StrategyResult,
  strategiesByDataType,
} from '../model/world.ts'
import type { params, ShopParams } from '../params.ts'

/** The view data for one replication strategy. */
export interface StrategyColumn extends StrategyResult {
  readonly way: ReplicationStrategy
  /** Each shop's local value, or NaN if unavailable. */
  readonly localValues: readonly number[]
  /** The total number of tickets, likes, items or reads. */
  readonly all: number
}

export interface ShopsViewData {
  readonly columns: readonly StrategyColumn[]
  readonly now: Millis
  /** The number of finished sales. */
  readonly sale: number
  readonly messages: readonly TracedMessage[]
  readonly open: readonly boolean[]
  /** The number of shops on the first side of the partition, or all shops if there is none. */
  readonly together: number
  /** The G-Counters of all shops, followed by their merge. */
  readonly counters: readonly (readonly number[])[]
}

/** How long a message stays available to the picture, which draws it for longer than it took. */
const RECENT: Millis = 4000

function read(world: ShopWorld, params: ShopParams, now: Millis): ShopsViewData {
  const { states, replicas } = world

  const side = replicas.network.side.indexOf(1)
  return {
    columns: strategiesByDataType[params.shared].map((way) => {
      const result = evaluateStrategy(world, way, params)
      const all = params.shared === 'tickets' ? params.stock : result.correct + result.incorrect + result.rejected
      return { way, ...result, all, localValues: states.map((_, shop) => localValue(world, way, shop, params)) }
    }),
    now,
    sale: world.sale,
    messages: messagesBetween(replicas.messages, now - RECENT, now),
    open: states.map((_, shop) => isRunning(replicas, shop)),
    together: replicas.partitioned && side > 0 ? side : states.length,
    counters: [...states, states.reduce(mergeShopStates)].map(({ counter }) => counter),
  }
}

/**
 * Plots measured and predicted staleness. A read is stale if the write has reached none of the replicas it contacts.
 */
function staleness(
  { registers }: ShopWorld,
  { latency, readAnswers, shared, writeAnswers, writeTime }: ShopParams,
): XYPlot {
  const { fresh, stale: old } = registers[0]!.byAge
  const ages = Array.from({ length: AGE_BUCKET_COUNT }, (_, step) => (step + 0.5) * AGE_BUCKET_WIDTH)
  const measured = ages.map((age, step): Point => [age, (100 * old[step]!) / (old[step]! + fresh[step]!)])
  const atOnce = 100 * staleReadProbability(PRIMARY_COUNT, writeAnswers, readAnswers, 1)
  const law = ages.map((age): Point => [age, atOnce * exp((-readAnswers * (age + 2 * latency)) / writeTime)])
  return {
    x: { label: 'ms since the write was acknowledged', ticks: [0, 100, 200, 300, 400] },
    y: { label: '% of reads that are stale', ticks: [0, 25, 50, 75, 100] },
    curves: [
      { name: 'measured over the whole run', points: measured.filter(([, share]) => !Number.isNaN(share)) },
      { name: 'predicted for the current R and W', points: law },
    ],
    note:
      shared === 'price'
        ? 'Prediction from Bailis et al., 2012. The curves converge after a few minutes.'
        : 'To measure stale reads, set “Shared data” to “Price”.',
  }
}

/** The views rendered by `View.tsx`, and the stale read plot. */
export const views: readonly View<typeof params, ShopWorld>[] = [
  { key: 'shops', tab: 'Shops', read, first: true },
  { key: 'strategies', tab: 'All strategies', read, first: true },
  { key: 'counters', tab: 'Counter merge', read },
  xyPlot('staleness', 'Stale reads', staleness),
]
