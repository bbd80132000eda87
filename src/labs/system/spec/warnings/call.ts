import { formatDuration, formatNumber, type Millis } from '../../../../base/units.ts'
import { libraryDefaults } from '../../../../engines/circuit-breaker/profile.ts'
import { defaultMaxBackoff } from '../derived-defaults.ts'
import type { BreakerSpec, CallSpec, ClientSpec, ServiceSpec } from '../types.ts'
import type { Finding } from './finding.ts'
import type { Inbound } from './inbound.ts'

/** The timeout that a library applies to every call unless it is configured otherwise. */
const libraryTimeouts: Partial<Record<BreakerSpec['profile'], Millis>> = { hystrix: 1000, opossum: 10_000 }

/** Chance can bring a window this far above its mean number of calls, in standard deviations of Poisson arrivals. */
const CHANCE = 3

const canTimeOut = ({ propagateDeadline, timeout }: ClientSpec, caller: Inbound): boolean =>
  timeout > 0 || (propagateDeadline && caller.getsDeadline)

function checkTimeout(client: ClientSpec, caller: Inbound): Finding[] {
  const { cancelOnTimeout, propagateDeadline, timeout } = client
  if (!canTimeOut(client, caller))
    return [
      cancelOnTimeout && ['cancelOnTimeout', '“cancelOnTimeout” has no effect: there is no timeout. Set “timeout”.'],
      propagateDeadline && [
        'propagateDeadline',
        '“propagateDeadline” has no deadline to send: there is no “timeout” here, and no caller sends a deadline.',
      ],
    ]
  return [
    propagateDeadline &&
      timeout > caller.latestDeadline && [
        'timeout',
        `“timeout” has no effect: the propagated deadline ends every attempt within ${formatDuration(caller.latestDeadline)}.`,
      ],
    // A propagated timeout still reaches the called service as its deadline.
    !propagateDeadline &&
      timeout > caller.latestCancel && [
        'timeout',
        `“timeout” has no effect: callers cancel every request within ${formatDuration(caller.latestCancel)}.`,
      ],
  ]
}

function checkRetry({ propagateDeadline, retry }: ClientSpec, caller: Inbound): Finding[] {
  if (!retry) return []
  const { attempts, backoff, budget, jitter, maxBackoff } = retry
  if (attempts === 1)
    return [['retry.attempts', 'Nothing is retried: “attempts” is 1, which includes the first attempt.']]
  if (budget === 0) return [['retry.budget', 'Nothing is retried: the retry budget is 0.']]
  const first = Math.min(backoff, maxBackoff)
  const shortest = first * { none: 1, equal: 0.5, full: 0 }[jitter]
  if (propagateDeadline && shortest >= caller.latestDeadline)
    return [
      [
        'retry.backoff',
        `Nothing is retried: the backoff outlasts the propagated deadline, at most ${formatDuration(caller.latestDeadline)}.`,
      ],
    ]
  if (shortest > caller.latestCancel)
    return [
      [
        'retry.backoff',
        `Nothing is retried: callers cancel within ${formatDuration(caller.latestCancel)}, before the backoff ends.`,
      ],
    ]
  const longest = backoff * (1 << Math.min(30, attempts - 2))
  return [
    first === 0 &&
      jitter !== 'none' && ['retry.jitter', '“jitter” has no effect: there is no backoff to vary. Set “backoff”.'],
    backoff > maxBackoff && [
      'retry.backoff',
      `“backoff” has no effect: “maxBackoff” limits every delay to ${formatDuration(maxBackoff)}.`,
    ],
    maxBackoff > longest &&
      maxBackoff !== defaultMaxBackoff(backoff) && [
        'retry.maxBackoff',
        `“maxBackoff” has no effect: the longest backoff is ${formatDuration(longest)}.`,
      ],
  ]
}

/** Checks the settings that calls and traffic sources share. `caller` is what reaches the calling service. */
export const checkClient = (
  client: ClientSpec,
  caller: Inbound,
  { autoscaler, rateLimit, replicas }: ServiceSpec,
): Finding[] => [
  ...checkTimeout(client, caller),
  ...checkRetry(client, caller),
  client.balancer !== 'round-robin' &&
    Math.max(replicas, autoscaler?.max ?? 0) === 1 && [
      'balancer',
      '“balancer” has no effect: there is only one replica to select.',
    ],
  client.rateLimitResponse !== 'failure' &&
    !rateLimit && ['rateLimitResponse', '“rateLimitResponse” has no effect: the called service has no rate limit.'],
]

export function checkBreaker(call: CallSpec, caller: Inbound, { autoscaler, replicas }: ServiceSpec): Finding[] {
  const { breaker, retry } = call
  if (!breaker) return []
  const { failureRate, minimumCalls = 0, profile, window, windowCalls = Infinity } = breaker
  const libraryTimeout = libraryTimeouts[profile]
  const fewest = Math.min(replicas, autoscaler?.min ?? Infinity)
  const calls = (caller.rate * (retry?.attempts ?? 1) * (window ?? NaN)) / 1000 / fewest
  return [
    libraryTimeout !== undefined &&
      !canTimeOut(call, caller) && [
        'breaker',
        `The breaker never counts a call that hangs. The ${profile} profile does not apply its library’s ` +
          `default timeout, so set “timeout: ${libraryTimeout / 1000}s” on the call.`,
      ],
    calls > 0 &&
      calls + CHANCE * Math.sqrt(calls) < minimumCalls && [
        'breaker.minimumCalls',
        `The breaker cannot open at this traffic: ` +
          `it needs ${formatNumber(minimumCalls)} calls in ${formatDuration(window!)}, ` +
          `but each calling replica has its own and makes at most about ${formatNumber(Math.ceil(calls))}.`,
      ],
    minimumCalls > windowCalls &&
      minimumCalls !== libraryDefaults[profile].minimumCalls && [
        'breaker.minimumCalls',
        `“minimumCalls” has no effect: resilience4j lowers it to the window size of ${formatNumber(windowCalls)}.`,
      ],
    profile === 'opossum' &&
      failureRate === 1 && [
        'breaker.failureRate',
        'The breaker cannot open: opossum needs a failure rate above the threshold, which is 100%.',
      ],
  ]
}
