import { formatDuration } from '../../../base/units.ts'
import { duration, integer, oneOf, ratio, type SectionOf } from '../../format/field.ts'
import { DEFAULT_MAX_BACKOFF } from '../../format/limits.ts'
import type { ClientSpec, RetrySpec } from '../../format/types.ts'
import type { Finding } from '../../format/warnings/finding.ts'
import type { CallSurroundings, MechanismFormat } from '../format.ts'

const section: SectionOf<RetrySpec> = {
  label: 'Retry',
  help: 'Repeats an attempt that failed, was rejected or timed out.',
  fields: {
    attempts: integer('Attempts', 'The maximum number of attempts, including the first.', {
      default: 3,
      max: 100,
      usual: [1, 5],
      realKey: 'maxAttempts',
    }),
    backoff: duration('Backoff', 'The delay before the first retry. It doubles with each further retry.', {
      default: 0,
      usual: [10, 30_000],
      realKey: 'initialBackoff',
    }),
    maxBackoff: duration(
      'Maximum backoff',
      'The upper limit on the delay before a retry. Defaults to 1 min, or to a longer `backoff`.',
      {
        default: DEFAULT_MAX_BACKOFF,
        advanced: true,
        usual: [100, 300_000],
        realKey: 'maxBackoff',
      },
    ),
    jitter: oneOf('Jitter', 'Randomises the backoff so that clients do not retry at the same time.', {
      none: ['None', 'Every retry waits for the whole backoff.'],
      equal: ['Equal', 'A retry waits for 50% to 100% of the backoff.'],
      full: ['Full', 'A retry waits for 0% to 100% of the backoff.'],
    }),
    budget: ratio(
      'Retry budget',
      'Limits each calling replica’s retries to this percentage of its first attempts in the last 10 s.',
      {
        usual: [0.1, 0.5],
        realKey: 'percentCanRetry',
      },
    ),
  },
}

const defaultMaxBackoff = (backoff: number): number => Math.max(DEFAULT_MAX_BACKOFF, backoff)

function warnings({ propagateDeadline, retry }: ClientSpec, { inbound }: CallSurroundings): Finding[] {
  const { attempts, backoff, budget, jitter, maxBackoff } = retry!
  if (attempts === 1)
    return [['retry.attempts', 'Nothing is retried: “attempts” is 1, which includes the first attempt.']]
  if (budget === 0) return [['retry.budget', 'Nothing is retried: the retry budget is 0.']]
  const first = Math.min(backoff, maxBackoff)
  const shortest = first * { none: 1, equal: 0.5, full: 0 }[jitter]
  if (propagateDeadline && shortest >= inbound.latestDeadline)
    return [
      [
        'retry.backoff',
        `Nothing is retried: the backoff outlasts the propagated deadline, at most ${formatDuration(inbound.latestDeadline)}.`,
      ],
    ]
  if (shortest > inbound.latestCancel)
    return [
      [
        'retry.backoff',
        `Nothing is retried: callers cancel within ${formatDuration(inbound.latestCancel)}, before the backoff ends.`,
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

export const retryFormat: MechanismFormat<RetrySpec, ClientSpec, CallSurroundings> = {
  section,
  derived: [{ key: 'retry.maxBackoff', sources: ['retry.backoff'], compute: defaultMaxBackoff }],
  warnings,
}
