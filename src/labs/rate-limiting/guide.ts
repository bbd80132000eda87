import { formatCount, formatNumber } from '../../base/units.ts'
import type { Guide, Observation } from '../../contract/guide.ts'
import type { params } from './params/index.ts'

type Seen = Observation<typeof params>

const hasLimitedFlood = ({ growth, lasted }: Seen): boolean => lasted >= 4000 && growth('droppedFirst') > 0

/** The other users call rarely, so the guide waits at most this many milliseconds for one of them to be rejected. */
const MAX_WAIT_FOR_OTHERS = 8000

const hasShownOthers = ({ growth, lasted, params: { users } }: Seen): boolean =>
  users === 1 || growth('droppedOthers') > 0 || lasted >= MAX_WAIT_FOR_OTHERS

/** Counts the other users' rejected calls between the start of `step` and the start of `later`. */
const countOthersRejected = (step: Seen, later: Seen): number => {
  const before = ({ growth, value }: Seen): number => value('droppedOthers') - growth('droppedOthers')
  return before(later) - before(step)
}

export const guide: Guide<typeof params> = {
  purpose: 'A rate limiter rejects extra calls in a flood, so that the backend can serve the rest.',
  rule: 'Keep the **refill rate** below what the backend can serve. Set the **bucket capacity** to a normal burst.',
  fault: { control: 'flood', lasts: 10_000 },
  steps: [
    {
      press: 'flood',
      or: ['background', 'patternCalls'],
      effect: 'let one user flood the backend',
      watch: 'the token bucket pass a burst, then run empty',
      event: 'tokenBucket',
      arrows: ['bucket.lacks'],
      settlesLast: true,
      prediction: {
        question: 'User 1 starts a flood of calls. Whose calls get rejected?',
        options: [
          {
            label: 'Nobody’s',
            claims: [
              { value: 'growth.droppedFirst', equals: 0 },
              { value: 'growth.droppedOthers', equals: 0 },
            ],
            feedback: 'Each call takes a token, and the bucket refilled fast enough to have one for every call.',
          },
          {
            label: 'Only user 1’s',
            claims: [
              { value: 'growth.droppedFirst', above: 0 },
              { value: 'growth.droppedOthers', equals: 0 },
            ],
            feedback:
              'Each call takes a token. The flood has **emptied the bucket**, and only user 1’s calls find none.',
          },
          {
            label: 'Every user’s',
            claims: [{ value: 'growth.droppedOthers', above: 0 }],
            feedback:
              'The bucket let a burst through, and now only its refill rate. ' +
              '**All users share it**, so the others lose calls too.',
          },
        ],
      },
      until: (seen) => hasLimitedFlood(seen) && hasShownOthers(seen),
    },
    {
      set: 'focus',
      to: 'slidingLog',
      effect: 'switch to a sliding window log',
      watch: 'the log cap the calls per window',
      event: 'slidingLog',
      until: hasLimitedFlood,
    },
    {
      set: 'focus',
      to: 'leakyQueue',
      effect: 'switch to a leaky bucket',
      watch: 'calls queue and leave evenly',
      event: 'leakyQueue',
      // The queue is already full, so calls take 3 s to pass through it. The step lasts long enough to show that.
      until: (seen) => hasLimitedFlood(seen) && seen.lasted >= 7000,
    },
    {
      set: 'focus',
      to: 'gates',
      effect: 'give each user a limit',
      watch: 'only the noisy user get rejected',
      event: 'gates',
      arrows: ['gates.denies'],
      until: hasLimitedFlood,
    },
  ],
  explainMiss(bucket, _log, _queue, perUser) {
    if (perUser.params.users === 1) return false
    const stillRejected = perUser.growth('droppedOthers')
    if (stillRejected > 0)
      return `The other users reached a limit too, which rejected ${formatNumber(stillRejected)} of their calls.`
    return (
      countOthersRejected(bucket, perUser) === 0 &&
      'The other users lost no calls under any limiter, so this run does not show what a limit per user adds.'
    )
  },
  conclude: (bucket, _log, _queue, perUser, all) =>
    'A token bucket allows bursts, a log caps each window, and a leaky bucket smooths. ' +
    (perUser.params.users === 1
      ? `**Each rejects the excess**, here ${formatCount(all.growth('droppedFirst'), 'calls')} in all.`
      : `**Limit each user**: shared limits rejected ${formatCount(countOthersRejected(bucket, perUser), 'innocent calls')}, ` +
        'and per-user limits none.'),
  notes: (bucket, _log, _queue, perUser, all) =>
    perUser.params.users === 1
      ? [{ row: 'result', text: `${formatNumber(all.growth('droppedFirst'))} rejected`, ...all.span }]
      : [
          {
            row: 'result',
            text: `shared: others lost ${formatNumber(countOthersRejected(bucket, perUser))}`,
            start: bucket.span.start,
            end: perUser.start,
          },
          { row: 'result', text: 'per user: others lost 0', ...perUser.span },
        ],
}
