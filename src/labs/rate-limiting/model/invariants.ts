import type { Invariant } from '../../../contract/lab.ts'
import type { LimiterParams, params } from '../params/index.ts'
import { nominalLimit } from './bounds.ts'
import { FIRST_NAIVE_LIMITER, limiterIndex } from './lanes.ts'
import type { LimiterWorld } from './world.ts'

const KEPT_BY_CODE = 'your code keeps the tokens'

const within = (world: LimiterWorld, settings: LimiterParams, lane: number): boolean =>
  !settings.limiting || (world.stats.peak[lane] as number) <= nominalLimit(settings, lane)

/** Whether the distributed limiter's settings guarantee its limit. */
const isLimitGuaranteed = ({ clock, member, order, unreachable }: LimiterParams): boolean =>
  order === 'atomic' && member === 'unique' && clock === 'server' && unreachable === 'closed'

/** Whether the multi-tier limiter may have crossed a window boundary twice, because its clock was set back. */
const hasRepeatedWindow = ({ configs, offset }: LimiterWorld): boolean =>
  offset < 0 && configs.gates.tiers.some(({ limit }) => limit.kind !== 'tokenBucket')

/** Invariants checked after every event. */
export const invariants: readonly Invariant<typeof params, LimiterWorld>[] = [
  {
    key: 'bucketBound',
    label: 'In any period, the token bucket allows at most its capacity plus the refill',
    holds: ({ audit, designSlot }) => (designSlot?.code ? undefined : audit.tokenBucket.overruns === 0),
    unchecked: KEPT_BY_CODE,
  },
  {
    key: 'tokensInRange',
    label: 'Tokens never exceed the capacity, and only reservations take them below 0',
    holds: ({ audit, designSlot }) => (designSlot?.code ? undefined : audit.rangeViolations === 0),
    unchecked: KEPT_BY_CODE,
  },
  {
    key: 'logBound',
    label: 'Sliding log allows ≤ limit in any window',
    holds: (world, settings) => within(world, settings, limiterIndex.slidingLog),
  },
  {
    key: 'queueGaps',
    label: 'Leaky queue releases are at least 1 ÷ rate apart',
    holds: ({ audit }) => audit.earlyReleases === 0,
  },
  {
    key: 'equalBounds',
    label: 'Leaky meter and GCRA stay within the token bucket’s bound',
    holds: (world, settings) =>
      world.audit.leakyMeter.overruns === 0 &&
      within(world, settings, limiterIndex.leakyMeter) &&
      within(world, settings, limiterIndex.gcra),
  },
  {
    key: 'severalBounds',
    label: 'Hybrid and multi-tier limiters stay within their tightest limit',
    holds: (world, settings) =>
      hasRepeatedWindow(world)
        ? undefined
        : within(world, settings, limiterIndex.hybrid) && within(world, settings, limiterIndex.gates),
    unchecked: 'After the clock is set back, a window of the multi-tier limiter can reset twice at the same boundary.',
  },
  {
    key: 'sharedBound',
    label: 'Distributed limiter allows ≤ limit in any window',
    holds: (world, settings) =>
      isLimitGuaranteed(settings) ? within(world, settings, limiterIndex.distributed) : undefined,
    unchecked:
      'The limit is guaranteed only with atomic updates, unique entries, the server’s clock and failing closed.',
  },
  {
    key: 'everyCall',
    label: 'Each limiter decides each call once',
    holds: ({ totals }) => {
      for (let lane = 0; lane < FIRST_NAIVE_LIMITER; lane += 1) {
        if (lane === limiterIndex.distributed) continue
        if ((totals.admitted[lane] as number) + (totals.refused[lane] as number) !== totals.calls) return false
      }
      return true
    },
  },
]
