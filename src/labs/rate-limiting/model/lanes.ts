/** What a limiter's level measures. The level is its plotted state, such as tokens left or calls in the window. */
export type LevelKind = 'tokens' | 'count' | 'estimate' | 'queued' | 'level' | 'quota'

/** A lane is one limiter in the comparison. All lanes receive the same calls and decide independently. */
interface Declared {
  readonly key: string
  readonly label: string
  readonly kind: LevelKind
  /** Label for the limiter's level. */
  readonly level: string
  /** Links a correct limiter to its naive counterpart, and vice versa. */
  readonly twin?: string
}

const declared = [
  { key: 'tokenBucket', label: 'Token bucket', kind: 'tokens', level: 'tokens left', twin: 'referenceToken' },
  { key: 'slidingLog', label: 'Sliding window (log)', kind: 'count', level: 'in the window', twin: 'referenceLog' },
  { key: 'slidingCounter', label: 'Sliding window (counter)', kind: 'estimate', level: 'estimate' },
  { key: 'fixedWindow', label: 'Fixed window', kind: 'count', level: 'in the window' },
  { key: 'leakyQueue', label: 'Leaky bucket (queue)', kind: 'queued', level: 'queued' },
  { key: 'leakyMeter', label: 'Leaky bucket (meter)', kind: 'level', level: 'in the bucket', twin: 'referenceLeaky' },
  { key: 'gcra', label: 'GCRA', kind: 'level', level: 'intervals ahead' },
  { key: 'distributed', label: 'Distributed', kind: 'count', level: 'in the set', twin: 'referenceShared' },
  { key: 'hybrid', label: 'Hybrid', kind: 'quota', level: 'quota left', twin: 'referenceHybrid' },
  { key: 'gates', label: 'Multi-tier', kind: 'quota', level: 'quota left' },
  { key: 'referenceToken', label: 'Token bucket', kind: 'tokens', level: 'tokens left', twin: 'tokenBucket' },
  { key: 'referenceLog', label: 'Sliding window (log)', kind: 'count', level: 'in the window', twin: 'slidingLog' },
  { key: 'referenceLeaky', label: 'Leaky bucket (meter)', kind: 'level', level: 'in the bucket', twin: 'leakyMeter' },
  { key: 'referenceShared', label: 'Distributed', kind: 'count', level: 'in the set', twin: 'distributed' },
  { key: 'referenceHybrid', label: 'Hybrid', kind: 'quota', level: 'quota left', twin: 'hybrid' },
] as const satisfies readonly Declared[]

export type LaneKey = (typeof declared)[number]['key']

export interface LimiterLane extends Declared {
  readonly key: LaneKey
  readonly twin?: LaneKey
}

/** All compared limiters, with the naive implementations last. */
export const lanes: readonly LimiterLane[] = declared

/** Maps a limiter's key to its index in the per-lane arrays. */
export const limiterIndex = Object.fromEntries(declared.map(({ key }, index) => [key, index])) as Readonly<
  Record<LaneKey, number>
>

/** The correct limiters, which the user can show or hide. */
export const selectableLimiters = [
  'tokenBucket',
  'slidingLog',
  'slidingCounter',
  'fixedWindow',
  'leakyQueue',
  'leakyMeter',
  'gcra',
  'distributed',
  'hybrid',
  'gates',
] as const

/** Index of the first naive limiter. */
export const FIRST_NAIVE_LIMITER = selectableLimiters.length
export const LIMITER_COUNT = declared.length

/** Returns a limiter's display name. */
export const limiterName = (lane: number): string => {
  const { label } = lanes[lane] as LimiterLane
  return lane < FIRST_NAIVE_LIMITER ? label : `${label}, naive`
}
