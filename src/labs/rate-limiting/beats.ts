import { formatCount, formatDuration, formatNumber } from '../../base/units.ts'
import { createBeatRules, type Instant, type LabBeats, type Outcomes, type Wording } from '../../contract/beats.ts'
import { type LimiterCondition, outage, overloaded, violation } from './captions/index.ts'
import { listDecisions, nameInSentence } from './captions/limiters.ts'
import { partRegistry } from './diagrams/parts.ts'
import { limiterIndex } from './model/lanes.ts'
import type { LimiterWorld } from './model/world.ts'
import type { LimiterParams, params } from './params/index.ts'

type Run = Instant<typeof params, LimiterWorld>

const { bucket } = partRegistry.parts
const { onCaption, onEvent, onState } = createBeatRules<typeof params, LimiterWorld>()

type Algorithm = LimiterParams['focus']

/** How each algorithm decides, what makes it reject, and what lets it allow calls again. */
const algorithms: Readonly<Record<Algorithm, readonly [rule: string, exhausted: string, relieved: string]>> = {
  tokenBucket: ['Each call takes a token from a bucket', 'The tokens ran out', 'The bucket refills at a steady rate'],
  fixedWindow: [
    'The limiter counts calls per window of time',
    'The count reached its limit',
    'The count starts again with each window',
  ],
  slidingLog: ['The limiter logs each recent call', 'The log is full', 'Old calls drop out of the log'],
  slidingCounter: [
    'The limiter estimates the number of recent calls',
    'That reached its limit',
    'The estimate falls as calls get older',
  ],
  leakyQueue: ['Calls wait in a steadily draining queue', 'The queue is full', 'The queue drains at a steady rate'],
  leakyMeter: [
    'Each call adds to a steadily draining bucket',
    'The bucket is full',
    'The bucket drains at a steady rate',
  ],
  gcra: ['GCRA expects calls on an even schedule', 'Calls came too early', 'Time catches up with the schedule'],
  distributed: ['The gateways count recent calls', 'A count reached its limit', 'Old calls drop out of the count'],
  hybrid: ['Calls must pass burst, sustained and IP limits', 'One ran out', 'Each limit regains quota over time'],
  gates: ['Each call must pass several limits', 'One ran out', 'Each limit regains quota over time'],
}

const laneOf = (run: Run): number => limiterIndex[run.params.focus]
const countRejected = (run: Run, lane = laneOf(run)): number =>
  run.world.totals.refused[lane]! - run.before.totals.refused[lane]!

const tiers = { gateUser: 'One user’s', gateAddress: 'One IP address’s', gateGlobal: 'The global' } as const

/** Names the tier of the multi-tier limiter that has rejected calls, if only one has. */
function describeEmptyTier({ before, world }: Run): string | undefined {
  const [tier, other] = (Object.keys(tiers) as (keyof typeof tiers)[]).filter(
    (key) => world.totals.reasons[key] > before.totals.reasons[key],
  )
  return tier && !other ? `${tiers[tier]} limit ran out` : undefined
}

/** With several users, the question is whose calls were rejected. */
function describeFairness({ before, params: { users }, world }: Run): string | undefined {
  const others = world.totals.droppedOthers - before.totals.droppedOthers
  if (users === 1) return undefined
  return others > 0
    ? `Users other than user 1 made ${formatNumber(others)} of them.`
    : 'All came from user 1, so the others were unaffected.'
}

const decisions = (Object.keys(algorithms) as Algorithm[]).flatMap((key) => {
  const [rule, exhausted, relieved] = algorithms[key]
  const decides = (run: Run): boolean => run.params.limiting && run.params.focus === key && !run.shows(outage)
  return [
    onEvent(
      listDecisions(key, 'rejects'),
      { key, role: 'response', row: 'signal' },
      (_, run) =>
        decides(run) && [
          'The limiter began rejecting calls.',
          `${rule}. ${(key === 'gates' && describeEmptyTier(run)) || exhausted}, ` +
            'so the limiter **rejects** further calls before they reach the backend.',
        ],
    ),
    onEvent(
      listDecisions(key, 'allows'),
      { after: key, role: 'response', row: 'signal' },
      (_, run) =>
        decides(run) &&
        run.params.users === 1 &&
        run.now > run.world.rejectedAt[laneOf(run)]! && [
          'A call got through again.',
          `${relieved}, so there was room to **allow** another call. This paces the backend’s load.`,
        ],
    ),
  ]
})

function tellRejections(run: Run): Wording {
  const rejected = countRejected(run)
  return rejected > 0
    ? [
        'Excess calls were rejected.',
        `The limiter has **rejected ${formatCount(rejected, 'calls')}** so far. ` +
          (describeFairness(run) ?? 'The backend gets only the calls that fit the limit.'),
      ]
    : ['No further call was rejected.', 'The limiter **rejected** calls shortly before, but none since.']
}

function tellCalm(run: Run): Wording {
  const rejected = countRejected(run)
  return rejected > 0
    ? [
        'Rejections have stopped.',
        'Traffic is within the limit, so **rejections have stopped**. ' +
          `The limiter kept ${formatCount(rejected, 'calls')} away from the backend.`,
      ]
    : ['Every call was allowed.', 'The traffic has stayed within the limit, so **no call was rejected**.']
}

const outcomes: Outcomes<typeof params, LimiterWorld, LimiterCondition> = {
  allowing: (_, run) => tellCalm(run),
  usersServed: (_, run) => tellCalm(run),
  rejecting: (_, run) => tellRejections(run),
  usersRejected: (_, run) => tellRejections(run),
  outage: ({ failsOpen }) => [
    'The shared server is still down.',
    `The gateways still have no shared count, so they **${failsOpen ? 'allow' : 'reject'} every call**.`,
  ],
  overloaded: () => [
    'The backend is overloaded.',
    'The backend is **overloaded**: more calls have reached it than it can handle.',
    'backend',
  ],
  unlimited: () => ['Nothing limits the calls.', 'There is **no limit**, so every call reaches the backend.'],
  queueing: (_, run) => [
    'Calls wait their turn.',
    'Calls **wait** in the queue and reach the backend at a steady rate. ' +
      `The limiter has rejected ${formatCount(countRejected(run), 'calls')}.`,
  ],
  waiting: ({ longestWait }) => [
    'Calls wait for tokens.',
    `Calls **wait** for the bucket’s refill. One that would wait longer than ${formatDuration(longestWait)} is rejected.`,
  ],
  usedUp: () => ['The quota is used up.', 'Earlier calls have **used up** the quota, so a call would be rejected now.'],
  gcraBacklog: () => [
    'GCRA keeps its old schedule.',
    'GCRA still **rejects** calls, because it keeps the schedule that it computed under the earlier settings.',
  ],
  tooLarge: ({ cost, largest, limiter }) => [
    'A call costs too much.',
    `A call costs ${formatNumber(cost)}, but ${nameInSentence(limiter)} ` +
      `allows at most ${formatNumber(largest)}, so it **never** fits.`,
  ],
  badTtl: () => [
    'The naive code fails.',
    'The naive code **fails**, because the server accepts only a TTL of whole seconds.',
  ],
}

export const beats: LabBeats<typeof params, LimiterWorld> = {
  buttons: {
    burst: [
      'sent a burst of calls',
      'a burst of calls arrived',
      'One user makes 25 calls at the same instant.',
      'clients',
    ],
    cut: [
      'took the shared server down',
      'the shared server went down',
      'It holds the count that all gateways share.',
      'limiter',
    ],
    mend: [
      'restored the shared server',
      'the shared server was restored',
      'The gateways can reach it again.',
      'limiter',
    ],
    flood: ['started a flood from user 1', 'user 1 began a flood', 'That user sends 20 calls a second.', 'clients'],
    endFlood: ['ended the flood', 'the flood ended', 'User 1 now sends one call every two seconds.', 'clients'],
  },
  settings: {
    background: ['That is how often clients call the backend.', 'clients'],
    patternCalls: ['That many extra calls arrive close together, again and again.', 'clients'],
    capacity: ['A bucket can gradually save up that many for bursts.', 'limiter'],
    refill: ['Limiters with a bucket allow that rate in the long run.', 'limiter'],
    limit: ['Limiters with a time window allow that many in each.', 'limiter'],
    patternRate: ['That user’s calls come on top of the other traffic.', 'clients'],
    userRate: ['Each user may call that often in the long run.', 'limiter'],
  },
  mechanism: {
    object: 'limiter',
    purpose: (run) =>
      !run.params.limiting
        ? [
            'Rate limiting is off.',
            'Rate limiting is **off**, so nothing checks the calls on their way to the backend.',
          ]
        : [
            'The limiter checks each call.',
            `${algorithms[run.params.focus][0]}. A **rate limiter** rejects only the calls that exceed its limit.`,
          ],
    rules: [
      onCaption(outage, { role: 'harm' }, ({ failsOpen }) => [
        'The gateways lost their count.',
        'Without the shared server, the gateways cannot count calls. ' +
          `They **fail ${failsOpen ? 'open**: every call is allowed' : 'closed**: every call is rejected'}.`,
      ]),
      onCaption(overloaded, { role: 'harm', object: 'backend', row: 'response' }, ({ limiter }) => [
        'The backend was overloaded.',
        'The backend got **more calls than it can handle**, ' +
          `because ${limiter ? 'the limiter allowed too many' : 'nothing limits them'}.`,
      ]),
      onCaption(
        violation,
        { role: 'harm', object: 'backend', row: 'response' },
        ({ cause, cost, limiter, nominal, peak, window }, run) =>
          limiter === run.params.focus &&
          cost === 1 && [
            'Too many calls got through.',
            `**${formatCount(peak, 'calls')}** got through within ${formatDuration(window)}, ` +
              `although the limit is ${formatNumber(nominal)}.` +
              (cause === 'boundary' ? ' The count was reset between them, when a new window began.' : ''),
          ],
      ),
      ...decisions,
      onEvent(
        [bucket.waits],
        { role: 'response' },
        (_, run) =>
          run.params.focus === 'tokenBucket' && [
            'Calls began to wait.',
            'Each call needs a token, and the bucket ran out. Calls **wait** for the refill instead of being rejected.',
          ],
      ),
      onState({ after: 'tokenBucket', role: 'response', isDetail: true }, (run) => {
        const { focus, showLeakyQueue, showSlidingLog } = run.params
        const [tokens, log, queue] = (['tokenBucket', 'slidingLog', 'leakyQueue'] as const).map((key) =>
          formatNumber(countRejected(run, limiterIndex[key])),
        )
        return (
          focus === 'tokenBucket' &&
          showSlidingLog &&
          showLeakyQueue && [
            'Other algorithms got the same calls.',
            `The token bucket has rejected ${tokens}, the sliding log ${log}, and the leaky bucket ${queue}. ` +
              'The leaky bucket **queues** the rest, and releases them evenly.',
          ]
        )
      }),
    ],
    outcomes,
  },
}
