import { isRunning } from '../../../../kits/replicas/nodes.ts'
import { isOnItsWay } from '../../model/concurrent-rumors.ts'
import { MAX_CIRCLE_NODES } from '../../model/geometry.ts'
import { isSpreadingRound } from '../../model/rounds.ts'
import { FIRST_DELIVERY, type GossipRoundStats, type GossipWorld, NEVER } from '../../model/world.ts'
import type { GossipParams } from '../../params/index.ts'

/** A node at the end of a round. A `fresh` one received the rumor in that round. */
export type RoundStatus = 'ignorant' | 'fresh' | 'knows' | 'down'

/** One round of a rumor. A cluster that is too large for a ring has no `deliveries` and no `statuses`. */
export interface RumorRound
  extends Readonly<Pick<GossipRoundStats, 'number' | 'informed' | 'news' | 'lost' | 'deliveries'>> {
  readonly statuses: readonly RoundStatus[]
}

/** The successive rounds of the current rumor, until it converged or died out. */
export interface RumorRounds {
  readonly rumor: number
  readonly source: number
  readonly up: number
  readonly phase: 'spreading' | 'complete' | 'stopped'
  /** The other rumors that are still on their way. */
  readonly others: number
  readonly rounds: readonly RumorRound[]
}

export function readRumorRounds(world: GossipWorld, params: GossipParams): RumorRounds {
  const { complete, concurrent, number, pastRounds, replicas, round, rumor, source } = world
  const present = isSpreadingRound(world, params) ? [{ ...round, informed: rumor.informed }] : []
  const rounds = number === 0 ? [] : [...pastRounds, ...present]
  const nodes = replicas.nodes.used <= MAX_CIRCLE_NODES ? [...Array(replicas.nodes.used).keys()] : []
  const statusIn = ({ at, deliveries, number: nth }: GossipRoundStats, node: number): RoundStatus => {
    if (deliveries.some(([, to, kind]) => to === node && kind === FIRST_DELIVERY)) return 'fresh'
    if (nth === 0 && node === source) return 'fresh'
    if (!isRunning(replicas, node)) return 'down'
    const receivedAt = rumor.receivedAt[node]!
    return receivedAt >= 0 && receivedAt <= at ? 'knows' : 'ignorant'
  }
  return {
    rumor: number,
    source,
    up: replicas.up,
    phase: complete !== NEVER ? 'complete' : isOnItsWay(world, params) ? 'spreading' : 'stopped',
    others: concurrent.filter((spread) => isOnItsWay(spread, params)).length,
    rounds: rounds.map((each) => ({
      number: each.number,
      informed: each.informed,
      news: each.news,
      lost: each.lost,
      deliveries: [...each.deliveries],
      statuses: nodes.map((node) => statusIn(each, node)),
    })),
  }
}
