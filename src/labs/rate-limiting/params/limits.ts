import { choice, durationParam, group, numberParam, toggle } from '../../../contract/declare.ts'
import type { ParamValues } from '../../../contract/param.ts'
import { selectableLimiters } from '../model/lanes.ts'

const many = (params: ParamValues): boolean => (params['users'] as number) > 1
const showsTokenBucket = ({ focus, showTokenBucket }: ParamValues): boolean =>
  showTokenBucket === true || focus === 'tokenBucket'

/** Limiter settings and the choice of limiters to display. */
export const limitParams = group('mechanism', {
  limit: numberParam(
    10,
    'calls',
    'Limit',
    'Calls allowed per window by the sliding log, sliding counter, fixed window and distributed limiters.',
    {
      min: 1,
      max: 10_000,
      scale: 'log',
      limits: { max: 1e9, reason: 'larger quotas cannot be used up in a run' },
    },
  ),
  window: durationParam(
    5000,
    'Window',
    'Window length for the window-based limiters. Every limiter’s peak is also measured over this interval.',
    {
      min: 500,
      max: 3_600_000,
      step: 500,
      limits: { max: 366 * 86_400_000, reason: 'the longest quota period is a year' },
    },
  ),
  capacity: numberParam(
    10,
    'tokens',
    'Bucket capacity',
    'Maximum burst for the token bucket, leaky meter and GCRA, and the size of the leaky queue (Envoy: max_tokens).',
    { min: 1, max: 10_000, scale: 'log' },
  ),
  refill: numberParam(
    2,
    '/s',
    'Refill rate',
    'Sustained rate of the token bucket, leaky buckets and GCRA. 3 per minute is 0.05/s (NGINX: rate).',
    {
      // Steps of one call per minute.
      min: 1 / 60,
      max: 10_000,
      step: 1 / 60,
      limits: { min: 1e-8, step: 1e-8, reason: 'rates are stored with eight decimal places' },
      scale: 'log',
    },
  ),
  longestWait: durationParam(
    0,
    'Maximum token wait',
    'How long a call may wait for tokens instead of being rejected. 0 disables waiting (bucket4j: tryConsume).',
    {
      min: 0,
      max: 600_000,
      step: 50,
      shownWhen: (set) => showsTokenBucket(set) && !set['waitingCalls'],
      impliedParams: (_, before) => (before['waitingCalls'] ? { waitingCalls: 0 } : {}),
    },
  ),
  waitingCalls: numberParam(
    0,
    'calls',
    'Maximum waiting calls',
    'How many calls may wait for tokens, whatever the rate. Above 0, it replaces the maximum token wait (NGINX: burst ' +
      'minus delay).',
    { min: 0, max: 10_000, scale: 'log', advanced: true, shownWhen: showsTokenBucket },
  ),
  windowWait: durationParam(
    0,
    'Maximum permit wait',
    'How long a call may wait for a later fixed window instead of being rejected. 0 disables waiting (resilience4j: ' +
      'timeoutDuration).',
    { min: 0, max: 600_000, step: 50, advanced: true, shownWhen: ({ focus }) => focus === 'fixedWindow' },
  ),
  concurrencyLimit: numberParam(
    0,
    'calls',
    'Concurrency limit',
    'The most calls that may be in progress at once (NGINX: limit_conn). The simulation omits it, so it affects only ' +
      'the breaking points.',
    { min: 0, max: 10_000, scale: 'log', valueNames: { 0: 'None' }, isZeroUnlimited: true, advanced: true },
  ),
  mappedKey: toggle(
    false,
    'Mapped key',
    'NGINX takes a limit’s key from map or geo, which can exempt requests. This affects only the breaking points.',
    { advanced: true },
  ),
  realIp: toggle(
    false,
    'Restored client address',
    'NGINX takes a client’s address from a proxy’s header (real_ip_header). This affects only the breaking points.',
    { advanced: true },
  ),
  dryRun: toggle(
    false,
    'Dry run',
    'NGINX only logs rejections (limit_req_dry_run). This affects only the breaking points.',
    { advanced: true },
  ),
  code: choice(
    'correct',
    'Implementation',
    'Runs correct limiters, naive versions with common bugs, or both side by side.',
    {
      correct: ['Correct', 'Uses the correct implementations. The distributed limiter has its own settings.'],
      document: ['Naive', 'Replaces five limiters with naive implementations that have common bugs.'],
      both: ['Both', 'Shows each naive implementation below the correct one.'],
    },
    { as: 'segments' },
  ),
  countBy: choice(
    'user',
    'Limit key',
    'Which calls share a limit (Kong: limit_by). The hybrid and multi-tier limiters use their own keys.',
    {
      user: ['User', 'A bucket or window for each user.'],
      address: ['IP', 'A bucket or window for each IP address, shared by its users.'],
      everyone: ['All', 'One bucket or window for all calls.'],
    },
    { shownWhen: many },
  ),
  watched: numberParam(1, '', 'Selected user', 'The user whose limiters are shown in the side-by-side view.', {
    min: 1,
    max: 1000,
    scale: 'log',
    shownWhen: many,
  }),
  focus: choice(
    'fixedWindow',
    'Rate limiter',
    'The limiter used for the picture, diagram, charts, metrics and export.',
    {
      tokenBucket: ['Token bucket', 'Tokens refill at a constant rate, and each call consumes them.'],
      slidingLog: ['Sliding window (log)', 'Stores the timestamp of every allowed call.'],
      slidingCounter: [
        'Sliding window (counter)',
        'Approximates a sliding log from the counts of the current and the previous window.',
      ],
      fixedWindow: ['Fixed window', 'Resets its count at each window boundary.'],
      leakyQueue: ['Leaky bucket (queue)', 'Queues calls and releases them at a constant rate.'],
      leakyMeter: [
        'Leaky bucket (meter)',
        'Each call adds to a bucket that drains at a constant rate. A call that would overflow it is rejected.',
      ],
      gcra: ['GCRA', 'Generic cell rate algorithm: stores the theoretical arrival time of the next call.'],
      distributed: ['Distributed', 'A window that several gateways share on one server.'],
      hybrid: ['Hybrid', 'Every call must pass a per-user burst limit, a per-user sustained limit and a per-IP limit.'],
      gates: ['Multi-tier', 'Every call must pass several limits, per user, per IP address or global.'],
    },
    { selectsView: true, as: 'menu' },
  ),
  showTokenBucket: shown('Token bucket', true),
  showSlidingLog: shown('Sliding window (log)', true),
  showSlidingCounter: shown('Sliding window (counter)', true),
  showFixedWindow: shown('Fixed window', true),
  showLeakyQueue: shown('Leaky bucket (queue)', true),
  showLeakyMeter: shown('Leaky bucket (meter)', false),
  showGcra: shown('GCRA', false),
  showDistributed: shown('Distributed', false),
  showHybrid: shown('Hybrid', false),
  showGates: shown('Multi-tier', false),
  limiting: toggle(
    true,
    'Rate limiting',
    'Whether the limiters run. If not, every call is allowed (Envoy: filter_enabled).',
    {
      advanced: true,
    },
  ),
})

function shown(label: string, on: boolean) {
  return toggle(on, label, 'Shows this limiter in the side-by-side view. Hidden limiters still process every call.', {
    advanced: true,
  })
}

/** Returns the name of the setting that shows a limiter. */
export const visibilityParamName = (
  lane: (typeof selectableLimiters)[number],
): `show${Capitalize<(typeof selectableLimiters)[number]>}` =>
  `show${lane.charAt(0).toUpperCase()}${lane.slice(1)}` as `show${Capitalize<(typeof selectableLimiters)[number]>}`

/** Whether no limiter is switched on for comparison, so that the Overview shows only the selected one. */
export const showsOnlySelected = (params: ParamValues): boolean =>
  !selectableLimiters.some((lane) => params[visibilityParamName(lane)])

type Limiter = (typeof selectableLimiters)[number]

/** One limiter of each family: a token bucket, a sliding window and a leaky bucket. */
export const CLASSIC_LIMITERS: readonly Limiter[] = ['tokenBucket', 'slidingLog', 'leakyQueue']

/** The limiters of the side-by-side view. Until the user picks any, it has the selected one and two to compare. */
export function listComparedLimiters(params: ParamValues): readonly Limiter[] {
  if (!showsOnlySelected(params)) return selectableLimiters.filter((lane) => params[visibilityParamName(lane)])
  const compared = [...new Set([params['focus'] as Limiter, ...CLASSIC_LIMITERS])].slice(0, CLASSIC_LIMITERS.length)
  return selectableLimiters.filter((lane) => compared.includes(lane))
}
