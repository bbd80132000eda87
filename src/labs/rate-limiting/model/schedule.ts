import type { Millis } from '../../../base/units.ts'
import { power } from '../../../sim/exact.ts'
import type { LimiterParams } from '../params/index.ts'
import type { LimiterContext, LimiterWorld } from './world.ts'

/** Delay from the start of a round to its burst. */
const LEAD: Millis = 1000

const burstCalls = ({ pattern, patternCalls }: LimiterParams): number =>
  pattern === 'straddler' ? 2 * patternCalls : patternCalls

/** Returns the time of call `index` in burst number `round`. */
function burstTime(params: LimiterParams, round: number, index: number, offset: Millis): Millis {
  const { patternCalls: calls, patternEvery, window } = params
  if (params.pattern === 'bursts') return round * patternEvery + LEAD + (index * params.patternSpread) / calls
  const spread = params.patternSpread < window / 2 ? params.patternSpread : window / 2
  return (2 * round + 1) * window - offset - spread + (index * spread) / calls
}

export const roundLength = ({ pattern, patternEvery, window }: LimiterParams): Millis =>
  pattern === 'bursts' ? patternEvery : 2 * window

/** Schedules the next background call. */
export function scheduleBackground(world: LimiterWorld, ctx: LimiterContext): void {
  const { background, gaps } = ctx.params
  if (!(background > 0)) return
  const mean = 1000 / background
  const gap = gaps === 'poisson' ? ctx.random.background.exponential(mean) : mean
  ctx.after(gap, { type: 'background', generation: world.backgroundGeneration })
}

/** Schedules the first future call of user 1's pattern. */
export function beginPattern(world: LimiterWorld, ctx: LimiterContext): void {
  const { params, now } = ctx
  if (params.pattern === 'none') return
  if (params.pattern === 'steady' || params.pattern === 'poisson') {
    schedulePattern(world, ctx, 0, 0)
    return
  }
  const length = roundLength(params)
  const calls = burstCalls(params)
  if (calls === 0) return
  let round = Math.max(0, Math.floor((now + world.offset) / length) - 1)
  let index = 0
  while (burstTime(params, round, index, world.offset) <= now) {
    index += 1
    if (index < calls) continue
    index = 0
    round += 1
  }
  schedulePattern(world, ctx, round, index)
}

/** Schedules call `index` of round `round` in user 1's pattern. */
function schedulePattern(world: LimiterWorld, ctx: LimiterContext, round: number, index: number): void {
  const { params, now, random } = ctx
  const mean = 1000 / params.patternRate
  let due: Millis
  if (params.pattern === 'steady') due = now + mean
  else if (params.pattern === 'poisson') due = now + random.pattern.exponential(mean)
  else due = burstTime(params, round, index, world.offset)
  ctx.at(due > now ? due : now, { type: 'pattern', index, round, generation: world.patternGeneration })
}

/** Schedules the pattern call after the given one. */
export function scheduleNextPatternCall(world: LimiterWorld, ctx: LimiterContext, round: number, index: number): void {
  const last = index + 1 >= burstCalls(ctx.params)
  schedulePattern(world, ctx, last ? round + 1 : round, last ? 0 : index + 1)
}

/** Fills in cumulative Zipf weights, where user n has weight 1 ÷ n^inequality. */
export function computeUserWeights(weights: Float64Array, inequality: number): void {
  let sum = 0
  for (let i = 0; i < weights.length; i += 1) {
    sum += inequality === 0 ? 1 : 1 / power(i + 1, inequality)
    weights[i] = sum
  }
}

/** Selects a user by weight from one uniform random number. */
export function drawUser(weights: Float64Array, uniform: number): number {
  const at = uniform * (weights[weights.length - 1] as number)
  let low = 0
  let high = weights.length - 1
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((weights[middle] as number) > at) high = middle
    else low = middle + 1
  }
  return low + 1
}
