import { formatCount, formatDuration, formatSetting, type Millis } from '../../base/units.ts'
import { formatList } from '../../base/word-list.ts'
import {
  atPhase,
  type LabBreakingPoints,
  type RatePeriod,
  roundDown,
  SECONDS_PER,
} from '../../contract/breaking-point.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { Finding, Limit } from '../../contract/limit.ts'
import { listTierLimits } from './model/tier-limits.ts'
import { tokenWaitOf } from './model/token-wait.ts'
import { getUtilization } from './model/utilization.ts'
import type { LimiterParams } from './params/index.ts'

const LEAD: Millis = 1000
/** The most calls that the action `burst` sends. */
const MAX_BURST = 10_000
/**
 * Caps a simulation's length, which grows as the tested rate nears the rate limit: a rate less than 1% over the limit
 * runs only as long as one that is 1% over.
 */
const MIN_EXCESS = 0.01

/** The limiters whose only rule is `limit` calls per `window`. */
const SINGLE_WINDOWS: readonly LimiterParams['focus'][] = ['distributed', 'slidingLog', 'slidingCounter', 'fixedWindow']

const settings = [
  'limit',
  'window',
  'capacity',
  'refill',
  'longestWait',
  'waitingCalls',
  'windowWait',
  'userRate',
  'userBurst',
  'limit1Calls',
  'limit1Burst',
  'limit2Calls',
  'limit3Calls',
  'limit4Calls',
  'hybridRate',
  'hybridBurst',
  'hybridLimit',
] as const

const rejection = { failure: [{ probe: 'runRefused', atLeast: 1 }] } as const

/** Names the failure: "calls are rejected". */
const describeRejection = ({ dryRun }: LimiterParams, subject: string, verb: 'is' | 'are'): string =>
  dryRun ? `${subject} would be rejected, but NGINX only logs that (limit_req_dry_run)` : `${subject} ${verb} rejected`

/** Returns the caveat for a key that can exempt requests from its limit. */
function describeMappedKey({ focus, mappedKey }: LimiterParams): string | false {
  if (!mappedKey) return false
  return focus === 'gates'
    ? 'It applies only to the requests that every zone’s key selects (NGINX’s map or geo), if there are any. For ' +
        'other requests, import one zone by its name, which the import’s notices give.'
    : 'It applies only to the requests that the zone’s key selects (NGINX’s map or geo).'
}

/** The longest time that the selected limiter needs to forget a call: its window, or the refill of its bucket. */
function memoryOf(values: LimiterParams): Millis {
  if (values.focus === 'fixedWindow') return values.window + values.windowWait
  if (SINGLE_WINDOWS.includes(values.focus)) return values.window
  switch (values.focus) {
    case 'gates':
      return Math.max(...listTierLimits(values).map(({ burst, calls, period }) => period * Math.max(1, burst / calls)))
    case 'hybrid':
      return Math.max(values.hybridWindow, (1000 * values.hybridBurst) / values.hybridRate)
    default:
      return (1000 * values.capacity) / values.refill + tokenWaitOf(values)
  }
}

/**
 * The calls per second that the limiter sustains for one user. Where that cannot be computed, as for a limiter that the
 * user designed, it is taken to be the token bucket's refill rate.
 */
function sustainedRateOf(values: LimiterParams): number {
  const { focus } = values
  if (designOf(values) === '' && (focus === 'tokenBucket' || focus === 'leakyQueue')) return values.refill / values.cost
  const utilization = getUtilization({ ...values, background: 1, pattern: 'none', users: 1 })
  return utilization > 0 ? 1 / utilization : values.refill
}

const RATE_PERIODS: readonly RatePeriod[] = ['s', 'min', 'h', 'd']

/**
 * Returns the unit of time in which to show the limit's rate: that of its window or, for a bucket, a longer one if that
 * makes the rate a whole number.
 */
function ratePeriodOf(values: LimiterParams, bucketWindow = values.window): RatePeriod {
  const isBucket = values.focus === 'tokenBucket' || values.focus === 'leakyQueue'
  const tiers = values.focus === 'gates' ? listTierLimits(values) : []
  const window = isBucket
    ? bucketWindow
    : tiers.length > 0
      ? Math.min(...tiers.map(({ period }) => period))
      : values.window
  const rate = isBucket ? values.refill : Math.min(...tiers.map(({ calls, period }) => (1000 * calls) / period))
  const stated = RATE_PERIODS.findLast((period) => 1000 * SECONDS_PER[period] <= window) ?? 's'
  if (SINGLE_WINDOWS.includes(values.focus)) return stated
  const isWhole = (calls: number): boolean => Math.abs(calls - Math.round(calls)) < calls / 1000
  const longer = RATE_PERIODS.slice(RATE_PERIODS.indexOf(stated))
  return longer.find((period) => isWhole(rate * SECONDS_PER[period])) ?? stated
}

/** Play's window. */
const SHORT_WINDOW: Millis = 3000
/** A minute, an hour and a day. */
const LONG_WINDOWS: readonly Millis[] = [60_000, 3_600_000, 86_400_000]

/**
 * Returns a window in which a slow bucket allows at least one call. The picture states the limit per window, and would
 * round 5 calls a minute up to "1 in 3 s".
 */
function assumeWindow(values: LimiterParams): Partial<LimiterParams> {
  const isBucket = values.focus === 'tokenBucket' || values.focus === 'leakyQueue'
  const allowsCall = (span: Millis): boolean => (values.refill * span) / 1000 > 0.999
  const window = LONG_WINDOWS.find(allowsCall)
  return isBucket && window && !allowsCall(SHORT_WINDOW) ? { window } : {}
}

const whyNot = ({ limiting }: LimiterParams): string | undefined =>
  limiting ? undefined : 'Rate limiting is off, so no call is rejected.'

/** Names the failure of a limit per window: "the backend gets more than 5 calls within 3 s". */
const describeOvershoot = ({ cost, limit, window }: LimiterParams): string =>
  `the backend gets more than ${formatCount(Math.floor(limit / cost), 'calls')} within ${formatDuration(window)}`

function whyNoOvershoot({ focus, limit }: LimiterParams): string | undefined {
  if (SINGLE_WINDOWS.includes(focus))
    return limit < MAX_BURST ? undefined : 'The lab cannot send a burst as large as this limit.'
  if (focus === 'gates' || focus === 'hybrid') return 'This is not tested for a combination of limits.'
  return focus === 'leakyQueue'
    ? 'A queue has no window to reset. It delays a burst, and releases it at its rate.'
    : 'A bucket has no window to reset. It allows a burst on purpose, on top of its rate.'
}

/** The longest time for which the selected limiter delays a call instead of rejecting it. */
function longestDelayOf(values: LimiterParams): Millis {
  const { capacity, focus, refill, windowWait } = values
  if (focus === 'leakyQueue') return (1000 * capacity) / refill
  if (focus === 'fixedWindow') return windowWait
  return focus === 'tokenBucket' ? tokenWaitOf(values) : 0
}

/** For each limit key, the caveat that says which clients share the limit. */
const SHARING = {
  everyone: 'All clients share this limit.',
  address: 'All users behind one proxy or NAT address count as one client. NGINX needs real_ip_header behind a proxy.',
  user: 'All calls that share a limiter or its key count as one client.',
} as const

const SHARING_WITH_REAL_IP =
  'real_ip_header decides who counts as one client, if the proxy is in set_real_ip_from. All users behind another ' +
  'proxy or one NAT address count as one.'

/** Returns the caveats that say whose calls count toward the limits. */
const describeSharing = (values: LimiterParams): readonly (string | false)[] => [
  values.countBy === 'address' && values.realIp ? SHARING_WITH_REAL_IP : SHARING[values.countBy],
  values.focus === 'gates' &&
    values.countBy !== 'everyone' &&
    listTierLimits(values).some(({ by }) => by !== values.countBy) &&
    'It assumes no calls from other clients, which share one of the limits.',
]

const REPLICAS = 'It is for one limiter. Replicas that count separately each allow as much.'

/** Whether the limiter's limits follow from its settings alone, unlike those of several gateways that share a count. */
const isPlain = ({ focus }: LimiterParams): boolean =>
  ['tokenBucket', 'leakyQueue', 'gates', 'fixedWindow', 'slidingLog'].includes(focus)

/** Returns the whole calls that a number of tokens pays for. */
const callsFor = (tokens: number, { cost }: LimiterParams): number => Math.floor(tokens / cost + 1e-9)

function describeWindow({ limit, window }: LimiterParams): Finding<LimiterParams> {
  return { text: `The limit is ${limit} in ${formatDuration(window)}.`, decidedBy: ['limit', 'window'] }
}

/** Returns the calls that the limiter accepts at once: at least `safe`, and with the luckiest timing `most`. */
export function countAccepted(values: LimiterParams): Finding<LimiterParams> & Record<'safe' | 'most', number> {
  const exactly = (tokens: number) => ({ safe: callsFor(tokens, values), most: callsFor(tokens, values) })
  switch (values.focus) {
    case 'tokenBucket': {
      const { capacity } = values
      const waiting = Math.floor((values.refill * tokenWaitOf(values)) / 1000 + 1e-9)
      const more = waiting > 0 ? `, and calls may wait for ${waiting} more` : ''
      const text = `The bucket holds ${formatCount(capacity, 'tokens')}${more}.`
      return { ...exactly(capacity + waiting), text, decidedBy: ['capacity'] }
    }
    case 'leakyQueue':
      return {
        ...exactly(values.capacity + values.cost),
        text: `One call passes, and the queue holds ${values.capacity}.`,
        decidedBy: ['capacity'],
      }
    case 'gates': {
      const bursts = listTierLimits(values).map(({ burst }) => burst)
      const text = `Its limits allow bursts of ${formatList(bursts.map(String))}.`
      return { ...exactly(Math.min(...bursts)), text, decidedBy: [] }
    }
    default: {
      const windows = values.focus === 'fixedWindow' ? values.windowWait / values.window : 0
      const calls = callsFor(values.limit, values)
      return {
        ...describeWindow(values),
        safe: calls * (1 + Math.floor(windows)),
        most: calls * (1 + Math.ceil(windows)),
      }
    }
  }
}

function calculateBurst(values: LimiterParams): Limit<LimiterParams> {
  const { most, safe, ...finding } = countAccepted(values)
  // A queue releases calls one at a time, so a burst does not reach the concurrency limit.
  const concurrent = values.focus === 'leakyQueue' ? Infinity : values.concurrencyLimit || Infinity
  if (concurrent >= safe) return { ...finding, safe, fatal: most + 1, isProblem: most <= 1 }
  const between = `the concurrency limit of ${formatCount(concurrent, 'calls')}`
  return {
    ...finding,
    decidedBy: [...finding.decidedBy, 'concurrencyLimit'],
    safe: concurrent,
    fatal: most + 1,
    between,
  }
}

function calculateSteadyRate(values: LimiterParams): Limit<LimiterParams> {
  const { cost, focus } = values
  if (focus === 'fixedWindow' || focus === 'slidingLog') {
    const rate = (1000 * callsFor(values.limit, values)) / values.window
    return { ...describeWindow(values), safe: rate, fatal: rate }
  }
  const rates =
    focus === 'gates' ? listTierLimits(values).map(({ calls, period }) => (1000 * calls) / period) : [values.refill]
  // A bucket's window only sets the period of its charts, so an import may have assumed it.
  const period = ratePeriodOf(values, 1000)
  const stated = rates.map((rate) => `${formatSetting(rate * SECONDS_PER[period], '')}/${period}`)
  const fatal = Math.min(...rates) / cost
  return {
    text: `The ${focus === 'gates' ? 'limits are' : 'rate is'} ${formatList(stated)}.`,
    decidedBy: focus === 'gates' ? [] : ['refill'],
    safe: Math.min(fatal, maxRateOf(values)),
    fatal,
    between: 'the resolution of the limiter’s clock',
  }
}

function calculateOvershoot(values: LimiterParams): Limit<LimiterParams> | Finding<LimiterParams> {
  if (values.focus === 'slidingLog')
    return { text: 'A sliding log counts every call of the last window, so no window has more.', decidedBy: [] }
  const half = Math.floor(callsFor(values.limit, values) / 2)
  const { decidedBy, text } = describeWindow(values)
  return { text: `${text} It applies again as soon as a window ends.`, decidedBy, safe: half, fatal: half + 1 }
}

/** Lists the rate per second of each bucket in use, and the calls that it accepts at once, with or without a delay. */
function listBuckets(values: LimiterParams): readonly { readonly rate: number; readonly size: number }[] {
  const { capacity, focus, refill } = values
  if (focus === 'tokenBucket') return [{ rate: refill, size: capacity + (refill * tokenWaitOf(values)) / 1000 }]
  if (focus === 'leakyQueue') return [{ rate: refill, size: capacity + 1 }]
  return (focus === 'gates' ? listTierLimits(values) : [])
    .filter(({ algorithm }) => algorithm === 'tokenBucket')
    .map(({ burst, calls, period }) => ({ rate: (1000 * calls) / period, size: burst }))
}

/**
 * The highest even rate that passes if the clock counts whole milliseconds, as in `ngx_http_limit_req_lookup`. The
 * calls of one millisecond then arrive as a burst, and the gap between two calls is rounded down.
 */
const maxRateOf = (values: LimiterParams): number =>
  Math.min(
    ...listBuckets(values).map(({ rate, size }) => (size < 2 ? 1000 / Math.ceil(1000 / rate) : 1000 * (size - 1))),
  )

/** Whether the limiter allows no burst at all, and so rejects any call that arrives sooner than its rate permits. */
const hasNoBurst = (values: LimiterParams): boolean =>
  values.focus === 'tokenBucket' && values.capacity < 2 * values.cost && tokenWaitOf(values) === 0

export const breakingPoints: LabBreakingPoints<LimiterParams> = {
  calm: { patternCalls: 0, pattern: 'bursts', server: 'up', users: 1 },
  assume: (values) => ({
    background: roundDown(Math.min(200, sustainedRateOf(values) / 2)),
    ...assumeWindow(values),
  }),
  points: [
    {
      key: 'burst',
      question: 'How large may a burst be?',
      quantityPhrase: 'From an idle client, a burst of',
      quantity: { kind: 'argument', act: 'burst', key: 'calls' },
      typical: 100,
      ifNothingBreaks: () => 'The limiter rejected nothing, even in a burst of 10,000 calls.',
      settings: [...settings, 'concurrencyLimit'],
      whyNot,
      formula: { appliesTo: isPlain, calculate: calculateBurst },
      caveats: (values) => [
        describeMappedKey(values),
        ...describeSharing(values),
        longestDelayOf(values) > 0 && `Accepted calls can wait for up to ${formatDuration(longestDelayOf(values))}.`,
      ],
      range: () => [1, MAX_BURST],
      testRun(values, calls, phase) {
        const at = atPhase(LEAD, Math.min(memoryOf(values), 10 * LEAD), phase)
        return {
          ...rejection,
          failureText: describeRejection(values, 'part of the burst', 'is'),
          set: { background: 0 },
          acts: [{ at, do: 'burst', with: { calls } }],
          until: at + 2 * LEAD,
        }
      },
    },
    {
      key: 'steadyRate',
      question: 'How high may one client’s steady rate be?',
      quantityPhrase: 'An even rate of',
      quantity: { kind: 'setting', key: 'background' },
      ratePeriod: ratePeriodOf,
      typical: 5,
      settings,
      whyNot,
      caveats: (values, held) => [
        describeMappedKey(values),
        hasNoBurst(values) &&
          `Uneven traffic can fail at any rate: two calls must be ${formatDuration(1000 / sustainedRateOf(values))} apart.`,
        held !== undefined &&
          values.concurrencyLimit > 0 &&
          'The concurrency limit rejects calls at that rate if they take over ' +
            `${formatDuration((1000 * values.concurrencyLimit) / held)}.`,
        ...describeSharing(values),
        REPLICAS,
      ],
      formula: {
        appliesTo: isPlain,
        calculate: calculateSteadyRate,
        resolution: (values) => MIN_EXCESS * sustainedRateOf(values),
      },
      range: (values) => [sustainedRateOf(values) / 10, sustainedRateOf(values) * 10],
      testRun(values, rate) {
        // A rate just over the rate limit needs a long simulation to use up the limiter's burst allowance.
        const excess = rate / sustainedRateOf(values) - 1
        const cycles = excess > 0 ? 2 + 1 / Math.max(MIN_EXCESS, excess) : 2
        return {
          ...rejection,
          failureText: describeRejection(values, 'calls', 'are'),
          set: { gaps: 'even' },
          until: Math.ceil(LEAD + cycles * memoryOf(values) + 3000 / rate),
        }
      },
    },
    {
      key: 'overshoot',
      question: 'Can more than the limit get through?',
      quantityPhrase: 'A repeated burst of',
      quantity: { kind: 'argument', act: 'burst', key: 'calls' },
      typical: 10,
      isOnlyInTestRuns: true,
      ifNothingBreaks: () => 'Even with two large bursts, no window had more calls than the limit.',
      settings,
      whyNot: (values) => whyNot(values) ?? whyNoOvershoot(values),
      formula: { appliesTo: isPlain, calculate: calculateOvershoot },
      caveats: ({ focus }) => [focus !== 'distributed' && REPLICAS],
      range: (values) => [1, Math.min(MAX_BURST, 2 * values.limit)],
      testRun(values, calls, phase) {
        // The bursts are less than a window apart. The first is late in a window, so the second is in the next.
        const first = atPhase(0.9 * values.window, 0.05 * values.window, phase)
        const second = first + Math.floor(0.9 * values.window)
        return {
          failure: [{ probe: 'most', atLeast: values.limit + 1 }],
          failureText: describeOvershoot(values),
          set: { background: 0 },
          acts: [first, second].map((at) => ({ at, do: 'burst', with: { calls } })),
          until: second + values.window,
        }
      },
    },
  ],
}
