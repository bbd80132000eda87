import { choice, durationParam, numberParam } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'

/** Numbers of the custom limits. Four cover a quota per second, minute, hour and day. */
export const limitNumbers = [1, 2, 3, 4] as const

type LimitNumber = (typeof limitNumbers)[number]

/** Whether the multi-tier limiter is visible. */
export const showsMultiTier = (params: ParamValues): boolean =>
  params['showGates'] === true || params['focus'] === 'gates'

const showsCustom = (params: ParamValues): boolean => showsMultiTier(params) && params['tierLimits'] === 'custom'

const quotaRange = {
  min: 1,
  max: 10_000,
  scale: 'log',
  limits: { max: 1e9, reason: 'larger quotas cannot be used up in a run' },
} as const

function declareLimit(number: LimitNumber, calls: number, period: number) {
  const shownWhen = (params: ParamValues): boolean => showsCustom(params) && (params['limitCount'] as number) >= number
  const label = (text: string): string => `Limit ${number}: ${text}`
  return {
    Calls: numberParam(calls, 'calls', label('quota'), 'Calls allowed per period. A bucket refills at this rate.', {
      ...quotaRange,
      shownWhen,
    }),
    Period: durationParam(
      period,
      label('period'),
      'The window length, or the time in which a bucket gains its quota.',
      {
        min: 1000,
        max: 86_400_000,
        step: 1000,
        limits: { max: 366 * 86_400_000, reason: 'the longest quota period is a year' },
        shownWhen,
      },
    ),
    Algorithm: choice(
      'fixedWindow',
      label('algorithm'),
      'How this limit counts calls. Changing it restores the quota of all custom limits.',
      {
        tokenBucket: ['Token bucket', 'Tokens refill at a constant rate, up to the burst.'],
        fixedWindow: ['Fixed window', 'Resets its count at each window boundary.'],
        slidingCounter: ['Sliding window (counter)', 'Weights the previous window’s count by its overlap.'],
      },
      { as: 'menu', shownWhen },
    ),
    Burst: numberParam(calls, 'calls', label('burst'), 'Capacity of this limit’s bucket.', {
      ...quotaRange,
      shownWhen: (params) => shownWhen(params) && params[`limit${number}Algorithm`] === 'tokenBucket',
    }),
    Key: choice(
      'user',
      label('key'),
      'Which calls share this limit. User limits are checked first, then IP limits, then global ones.',
      {
        user: ['User', 'A separate quota for each user.'],
        address: ['IP', 'A quota for each IP address, shared by its users.'],
        everyone: ['All', 'One quota for all calls.'],
      },
      { shownWhen },
    ),
  }
}

type Declared = ReturnType<typeof declareLimit>

/** The settings of one custom limit, such as `limit2Period`. */
const numberedLimit = <N extends LimitNumber>(number: N, calls: number, period: number) =>
  Object.fromEntries(
    Object.entries(declareLimit(number, calls, period)).map(([field, param]) => [`limit${number}${field}`, param]),
  ) as { readonly [Field in keyof Declared as `limit${N}${Field}`]: Declared[Field] }

/** A list of limits that replaces the multi-tier limiter's three buckets. */
export const customLimitParams = {
  limitCount: numberParam(2, '', 'Multi-tier: number of limits', 'How many custom limits each call must pass.', {
    min: 1,
    max: limitNumbers.length,
    limits: 'slider',
    shownWhen: showsCustom,
  }),
  ...numberedLimit(1, 5, 1000),
  ...numberedLimit(2, 60, 60_000),
  ...numberedLimit(3, 1000, 3_600_000),
  ...numberedLimit(4, 10_000, 86_400_000),
}
