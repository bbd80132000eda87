import type { Millis } from '../../../base/units.ts'
import {
  above,
  choice,
  durationParam,
  group,
  notAbove,
  numberParam,
  ratioParam,
  toggle,
  when,
} from '../../../contract/declare.ts'
import { callProfiles, isConfigurable } from '../../../kits/requests/settings.ts'

// Parameter groups for the service chain. `name` is the service name used in labels.

const retryLimits = { max: 250, reason: 'attempt numbers are stored in one byte' }

/** User timeout and retry settings. */
export const userParams = (timeout: Millis) =>
  group('load', {
    patience: durationParam(timeout, 'User timeout', 'How long a user waits for the first service.', {
      min: 100,
      max: 3_600_000,
      step: 100,
    }),
    userRetries: numberParam(0, '', 'User retries', 'How many times a user retries after an error or timeout.', {
      min: 0,
      max: 5,
      limits: retryLimits,
      advanced: true,
    }),
  })

/** Timeout, deadline and cancellation settings. */
export const deadlineParams = (callTimeout: Millis) =>
  group('mechanism', {
    rules: choice(
      'own',
      'Profile',
      'Applies the behaviour of a real system. Settings that the profile fixes are hidden.',
      callProfiles,
      { as: 'menu' },
    ),
    callTimeout: durationParam(
      callTimeout,
      'Call timeout',
      'How long a service waits for the next one (timeout in gRPC, per_try_timeout in Envoy).',
      {
        min: 10,
        max: 3_600_000,
        step: 10,
        shownWhen: isConfigurable('callTimeout'),
      },
    ),
    begins: choice(
      'anything',
      'Deadline check',
      'Which dequeued calls a worker rejects instead of processing.',
      {
        anything: ['None', 'Workers process every call.'],
        notOver: ['Reject expired calls', 'Rejects calls whose deadline has passed.'],
        canFinish: [
          'Reject calls that cannot finish',
          'Rejects calls with less time left than the estimated duration, by default the median of the last 100 calls.',
        ],
      },
      { as: 'menu' },
    ),
    cancels: toggle(
      false,
      'Cancellation',
      'A caller that gives up cancels its call, and the cancellation propagates downstream.',
      { shownWhen: isConfigurable('cancels') },
    ),
    passesDeadline: toggle(false, 'Deadline propagation', 'No service gets more time than its caller has left.', {
      shownWhen: isConfigurable('passesDeadline'),
    }),
    reserve: durationParam(
      20,
      'Deadline margin',
      'Time that each service subtracts from the deadline before propagating it.',
      {
        min: 0,
        max: 1000,
        within: notAbove('callTimeout'),
        advanced: true,
        shownWhen: (params) => params['passesDeadline'] === true || !isConfigurable('passesDeadline')(params),
      },
    ),
  })

/** Settings for how timeouts vary along the chain. */
export const downstreamTimeoutParams = () =>
  group('mechanism', {
    timeouts: choice(
      'equal',
      'Downstream timeouts',
      'How downstream timeouts compare with the first service’s timeout.',
      {
        equal: ['Equal', 'The same timeout everywhere.'],
        shorter: ['Shorter', 'Each timeout is the caller’s minus the timeout step.'],
        longer: ['Longer', 'Each timeout is the caller’s plus the timeout step. This is a common mistake.'],
      },
      { as: 'menu' },
    ),
    step: durationParam(500, 'Timeout step', 'How much the timeouts differ from one service to the next.', {
      min: 10,
      max: 60_000,
      step: 10,
      // Ensure that the last timeout in the chain stays positive.
      within: ({ callTimeout, depth, timeouts }) =>
        timeouts === 'shorter' ? { max: Math.max(10, Number(callTimeout) / (Number(depth) - 1)) } : {},
      advanced: true,
      shownWhen: when('timeouts', 'shorter', 'longer'),
    }),
  })

/** Whether the retry settings are relevant: retries are enabled, or the profile controls them. */
const retrying = (params: Parameters<ReturnType<typeof above>>[0]): boolean =>
  !isConfigurable('retryAttempts')(params) || above('retryAttempts')(params)

const retryCondition = (label: string, help: string) =>
  toggle(true, label, help, { advanced: true, shownWhen: retrying })

const retryConditions = {
  retryConnect: retryCondition(
    'Retry on failed connections',
    'Retries calls that never reached the service (retry_on: connect-failure in Envoy).',
  ),
  retryErrors: retryCondition('Retry on errors', 'Retries calls that fail with a 500 (retry_on: 5xx in Envoy).'),
  retryRejections: retryCondition(
    'Retry on rejections',
    'Retries calls that are rejected with a 503 (http_503 in NGINX).',
  ),
  retryTimeouts: retryCondition('Retry on timeouts', 'Retries after a per-attempt timeout (retry_on: reset in Envoy).'),
}

const retryTiming = {
  perAttempt: toggle(
    true,
    'Per-attempt timeout',
    'Gives each attempt a full timeout. When off, all attempts share one.',
    {
      advanced: true,
      shownWhen: (params) => retrying(params) && isConfigurable('perAttempt')(params),
    },
  ),
  retryBackoff: durationParam(100, 'Initial backoff', 'Delay before the first retry (initialBackoff in gRPC).', {
    min: 1,
    max: 10_000,
    advanced: true,
    shownWhen: (params) => retrying(params) && isConfigurable('retryBackoff')(params),
  }),
  backoff: choice(
    'half',
    'Backoff strategy',
    'How retry delays grow and how much jitter they have.',
    {
      half: ['Equal jitter', 'Exponential backoff, randomised to 50–100% of each delay.'],
      full: ['Full jitter', 'Exponential backoff, randomised to 0–100% of each delay, as in the AWS SDKs.'],
      grpc: ['gRPC', 'Exponential backoff up to ten times the initial delay, with ±20% jitter.'],
      envoy: ['Envoy', 'Full jitter, up to ten times the initial delay.'],
      fixed: ['Fixed', 'Every retry waits for the initial backoff.'],
    },
    { as: 'menu', advanced: true, shownWhen: (params) => retrying(params) && isConfigurable('backoff')(params) },
  ),
  totalTimeout: durationParam(
    0,
    'Total timeout',
    'Limit on all attempts combined when per-attempt timeouts are on. 0 means no limit.',
    {
      valueNames: { 0: 'None' },
      isZeroUnlimited: true,
      min: 0,
      max: 3_600_000,
      advanced: true,
      shownWhen: isConfigurable('totalTimeout'),
    },
  ),
}

const budgetOptions = {
  none: ['None', 'Only the per-call retry limit applies.'],
  grpc: ['gRPC', '10 tokens: a retryable failure costs 1, a success earns 0.1. Retries need more than half.'],
  finagle: ['Finagle', 'Allows retries for 20% of the requests in the last 10 s, plus 10 per second.'],
  sre: ['SRE book', 'Allows retries for 10% of the requests in the last 10 s.'],
  envoy: ['Envoy', 'Limits concurrent retries to 20% of active calls, with a minimum of 3.'],
  maxRetries: ['Envoy max_retries', 'At most 3 concurrent retries, which is Envoy’s limit without a retry_budget.'],
  aws: ['AWS SDK, before 2026', '500 tokens: a retry costs 5, or 10 after a timeout. Successes refund tokens.'],
  aws2026: ['AWS SDK, since 2026', '500 tokens: a retry costs 14. Successes refund tokens.'],
} as const

/** Retry, budget, hedging, circuit breaker and throttle settings. */
export const retryPolicyParams = () =>
  group('mechanism', {
    retryAttempts: numberParam(0, '', 'Retries', 'Maximum number of attempts after the first (num_retries in Envoy).', {
      min: 0,
      max: 5,
      limits: retryLimits,
      shownWhen: isConfigurable('retryAttempts'),
    }),
    retriesAt: choice(
      'every',
      'Retry location',
      'Which services in the chain retry.',
      {
        every: ['Every service', 'Attempts multiply from service to service.'],
        nearest: [
          'Nearest the failure',
          'A service that has exhausted its retries tells upstream callers not to retry.',
        ],
        first: ['First service', 'Only the service that users call.'],
        last: ['Last caller', 'Only the service that calls C.'],
      },
      { as: 'menu', advanced: true, shownWhen: retrying },
    ),
    ...retryConditions,
    ...retryTiming,
    budget: choice('none', 'Retry budget', 'Limits the total number of retries that a service sends.', budgetOptions, {
      as: 'menu',
      advanced: true,
      shownWhen: (params) => retrying(params) && isConfigurable('budget')(params),
    }),
    hedgeAfter: durationParam(
      0,
      'Hedging delay',
      'Sends a duplicate request if there is no response by then (hedgingDelay in gRPC). 0 disables hedging.',
      {
        valueNames: { 0: 'Off' },
        isZeroUnlimited: true,
        min: 0,
        max: 10_000,
        step: 10,
        advanced: true,
      },
    ),
    breaker: toggle(
      false,
      'Circuit breaker',
      'Adds a breaker to each hop. It opens when 50% of at least 20 calls fail within 10 s.',
      {
        advanced: true,
        shownWhen: isConfigurable('breaker'),
      },
    ),
    throttle: toggle(
      false,
      'Client throttle',
      'A caller rejects some of its own calls without sending them, once fewer than half of its attempts succeed.',
      {
        advanced: true,
        shownWhen: isConfigurable('throttle'),
      },
    ),
  })

/** Worker pool and queue settings. A capacity of 10,000 means unbounded. */
export const workerPoolParams = (name: string, workers: number) =>
  group(
    'mechanism',
    {
      workers: numberParam(
        workers,
        'workers',
        `Workers at ${name}`,
        `Number of calls that ${name} processes concurrently.`,
        {
          min: 1,
          max: 200,
          scale: 'log',
        },
      ),
      queueRoom: numberParam(
        10_000,
        'calls',
        `Queue capacity at ${name}`,
        `Maximum number of calls queued at ${name}. Exactly 10,000 means unbounded.`,
        {
          min: 0,
          max: 10_000,
          scale: 'log',
        },
      ),
      order: choice('first', 'Queue order', 'Which call a free worker takes.', {
        first: ['FIFO', 'The oldest call is served first.'],
        last: ['LIFO', 'The newest call, which has the most time left, is served first.'],
      }),
    },
    { advanced: true },
  )

/** Fault injection settings for a service and the network. */
export const faultParams = (name: string) =>
  group('faults', {
    service: choice(
      'running',
      `Service ${name}`,
      `Whether ${name} is running, slow or stopped.`,
      {
        running: ['Running', 'The service works at its usual speed.', 'fine'],
        slow: ['Slow', 'New calls take longer by the slowdown factor.', 'caution'],
        stopped: ['Stopped', 'The service takes no calls, and its queue grows.', 'failed'],
      },
      { as: 'segments' },
    ),
    slowFactor: numberParam(3, 'x', 'Slowdown factor', `Service time multiplier while ${name} is slow.`, {
      min: 1.5,
      max: 20,
      step: 0.5,
      shownWhen: when('service', 'slow'),
    }),
    errorShare: ratioParam(0, 'Error rate', 'Percentage of calls that fail immediately.'),
    connectionErrors: ratioParam(0, 'Connection errors', `Percentage of calls whose connection ${name} refuses.`, {
      advanced: true,
    }),
    loss: ratioParam(0, 'Lost calls', 'Percentage of calls between services that never arrive.', { advanced: true }),
    slowShare: ratioParam(0, 'Slow calls', 'Percentage of calls that take ten times as long.'),
    hopTime: durationParam(1, 'Network delay', 'One-way latency between two services.', {
      min: 1,
      max: 1000,
      advanced: true,
    }),
  })
