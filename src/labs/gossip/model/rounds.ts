import type { GossipParams } from '../params/index.ts'
import { isOnItsWay } from './concurrent-rumors.ts'
import { MAX_CIRCLE_NODES } from './geometry.ts'
import { advancePrediction } from './prediction.ts'
import { createRoundStats, type GossipContext, type GossipWorld, NEVER } from './world.ts'

/** No screen has room for more rounds. */
const MAX_PAST_ROUNDS = 24

/** Whether the present round belongs to the current rumor's way to convergence. */
export const isSpreadingRound = (world: GossipWorld, params: GossipParams): boolean => {
  const { complete, round, rounds } = world
  return complete === NEVER
    ? isOnItsWay(world, params) || round.news + round.known + round.lost > 0
    : round.number === rounds
}

/** Adds a message of the current rumor to the present round. `kind` is its display category. */
export function recordDelivery({ replicas, round }: GossipWorld, from: number, to: number, kind: number): void {
  if (replicas.nodes.used <= MAX_CIRCLE_NODES) round.deliveries.push([from, to, kind])
}

/** Restarts the round timers, including the per-node timers if rounds are not synchronized. */
export function beginRounds(world: GossipWorld, ctx: GossipContext): void {
  const { params } = ctx
  world.roundGeneration += 1
  ctx.after(params.roundPeriod, { type: 'round', generation: world.roundGeneration })
  if (params.clocks === 'together') return
  for (let node = 0; node < world.replicas.nodes.used; node += 1) startNodeRounds(world, ctx, node)
}

/** Schedules a node's first round at a random offset within the period. */
export function startNodeRounds(world: GossipWorld, ctx: GossipContext, node: number): void {
  const first = ctx.params.roundPeriod * ctx.random.clocks.uniform()
  ctx.after(first, { type: 'turn', node, generation: world.roundGeneration })
}

/** Restarts the anti-entropy timer. */
export function scheduleAntiEntropy(world: GossipWorld, ctx: GossipContext): void {
  world.compareGeneration += 1
  const { antiEntropy } = ctx.params
  if (antiEntropy > 0) ctx.after(antiEntropy, { type: 'compare', generation: world.compareGeneration })
}

/** Starts the statistics for a new round and advances the prediction. */
export function advanceRound(world: GossipWorld, ctx: GossipContext): void {
  const { prediction, replicas, round } = world
  const { up } = replicas
  round.informed = world.rumor.informed
  if (isSpreadingRound(world, ctx.params)) world.pastRounds.push(round)
  if (world.pastRounds.length > MAX_PAST_ROUNDS) world.pastRounds.shift()
  world.round = createRoundStats(round.number + 1, ctx.now)
  if (replicas.partitioned || up < 2) prediction.valid = false
  const { duplication, loss } = ctx.params
  const reached = (((1 - loss) * (up - 1)) / (replicas.nodes.used - 1)) * (1 + duplication)
  advancePrediction(prediction, world.config, reached, up)
}
