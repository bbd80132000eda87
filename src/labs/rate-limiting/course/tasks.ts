import { formatCount } from '../../../base/units.ts'
import type { Check, Expectation } from '../../../contract/check.ts'
import { metric } from '../../../contract/declare.ts'
import { VERSION_MARKER } from '../../../contract/design/design-slot.ts'
import { checkOfDesignTask, drawChecks, requirement } from '../../../course/model/check.ts'
import { defineTableTask } from '../../../course/model/table-task.ts'
import type { CourseTask } from '../../../course/model/task-kinds.ts'
import { designSlot } from '../design/index.ts'
import type { params } from '../params/index.ts'
import { burstTable } from './burst-table.ts'

type P = typeof params

const flowchart = (...lines: readonly string[]): string => ['flowchart TD', VERSION_MARKER, ...lines].join('\n  ')

const TAKE = 'Check -->|Yes| Take[tokens -= cost<br/>allow]'

/** The requests that a bucket allows of those that arrive at one time. */
const allows = (at: number, count: number, text: string): Expectation => ({
  from: at - 1,
  until: at + 1,
  probe: 'admitted',
  measures: 'increase',
  atLeast: count,
  atMost: count,
  text: `${text} Requests allowed: {value}.`,
})

const EMPTIED = 30_050
const refills = [
  allows(
    EMPTIED + 100,
    0,
    'The bucket was emptied 100 ms ago. It holds only a fifth of a token, and a request costs one.',
  ),
  allows(EMPTIED + 1100, 2, 'The bucket was emptied 1.1 s ago, so it has earned two whole tokens.'),
  allows(EMPTIED + 4200, 6, 'The bucket ran out 3.1 s ago, so it has earned six whole tokens.'),
]

const partialRefills: Check = {
  fixed: { pattern: 'none', background: 0, cost: 1 },
  acts: [EMPTIED, ...refills.map(({ from }) => from + 1)].map((at) => ({ at, do: 'burst', with: { calls: 15 } })),
  expects: refills,
}

const idleBursts = checkOfDesignTask(designSlot, 'burst')

/** Each burst empties the bucket. A pause earns whole tokens and a small fraction, up to the capacity. */
const otherPauses = drawChecks(2, (between) => {
  let at = 500 * between(2, 40) + 50
  const acts = [{ at, do: 'burst', with: { calls: 15 } }]
  const expects = [between(1, 4), between(5, 9), between(12, 200), between(1, 9)].map((earned) => {
    at += 500 * earned + 20
    acts.push({ ...acts[0]!, at })
    const tokens = Math.min(10, earned)
    return allows(
      at,
      tokens,
      `The bucket ran out ${earned / 2} s ago, so it holds ${formatCount(tokens, 'whole tokens')}.`,
    )
  })
  return { fixed: { pattern: 'none', background: 0, cost: 1 }, acts, expects }
})

/** 100 users behind 20 addresses send 40 calls per second, and user 1 floods. */
const service = (fixed: Check<P>['fixed']): Check<P> => ({
  preset: 'noisy',
  fixed: { userBurst: 10, ...fixed },
})

export const tasks: readonly CourseTask<P>[] = [
  defineTableTask<P>({
    key: '2.1',
    problem:
      'A token bucket, a sliding window log and a leaky queue all allow two calls per second on average, but they ' +
      'treat bursts differently. All three receive the same three bursts. Predict what each one does.',
    table: burstTable,
    hints: [
      'The token bucket spends what it has saved, and earns two tokens per second. A rejected call costs nothing.',
      'The log remembers each allowed call for 5 s. It has room again only when those entries expire, all at once.',
      'The leaky queue forwards one call every 500 ms and stores the others. Each call that leaves frees one place.',
    ],
    explanation:
      'The token bucket and the leaky queue regain room steadily, but only the queue smooths what the backend ' +
      'receives, at the price of delay. The log never exceeds its limit in any window, so it rejects everything ' +
      'until the first burst has expired.',
    screen: { picture: 'side', pictureHeight: 300, metrics: ['calls'] },
  }),
  {
    key: '2.2',
    kind: 'diagram',
    problem:
      'This flowchart runs once for every request. The bucket starts with 10 tokens, which is its **capacity**, and ' +
      'should regain two per second. At first it only takes a token if there is one. Add the missing steps, so that it ' +
      'limits both bursts and the sustained rate.',
    starter: { design: flowchart('Start[Request arrives] --> Check{tokens >= cost?}', TAKE) },
    requirements: [
      requirement('rate', 'Under a flood, allow 100 to 135 a minute and at most 20 in 5 s', {
        ...checkOfDesignTask(designSlot, 'rate'),
        misses: [
          {
            when: [
              { value: 'refused', equals: 0 },
              { value: 'designTokens', below: 1 },
            ],
            text:
              'By {pause.time}, all {admitted} requests were allowed, even with no token left. No path decides ' +
              '“reject” for them, and a request that reaches no decision is allowed.',
            showAt: { probe: 'admitted', atLeast: 20 },
          },
          {
            when: [
              { value: 'admitted', equals: 10 },
              { value: 'designTokens', below: 1 },
            ],
            text:
              'The first 10 requests emptied the bucket, and it never regained a token. An action that adds tokens must ' +
              'run for every request, before the question.',
            showAt: { probe: 'refused', atLeast: 10 },
          },
        ],
      }),
      requirement('burst', 'After an idle period, allow a burst of exactly ten', {
        ...idleBursts,
        // A burst spends what the bucket has saved up, so a single request comes first and shows that amount.
        draw: (between) => [{ at: 10_000, do: 'call' }, ...idleBursts.draw!(between)],
        goals: [
          { probe: 'admitted', atLeast: 31 },
          { probe: 'most', atMost: 10 },
        ],
        misses: [
          {
            when: [{ value: 'most', above: 10 }],
            evidence: { probe: 'designTokens', atLeast: 10.5 },
            text:
              'One burst got {most} requests through. The idle bucket earned more than its capacity of 10 tokens, and ' +
              'nothing capped them at 10 between the refill and the question.',
            showAt: { probe: 'most', atLeast: 11 },
          },
        ],
      }),
      requirement('border', 'Allow at most 12 in a second when two bursts are close together', {
        ...checkOfDesignTask(designSlot, 'border'),
        goals: [{ probe: 'most', atMost: 12 }],
      }),
      requirement('refill', 'Regain two tokens per second, and spend only whole ones', partialRefills, ...otherPauses),
    ],
    hints: [
      'A request that reaches no decision is allowed. ' +
        'Add a step that rejects the request, and draw the question’s No arrow to it.',
      'Nothing returns tokens yet. Press the arrow that leads to the question, and insert a box that adds the ' +
        'tokens earned since the last request.',
      'An idle bucket would now fill without limit. Insert a box that discards tokens above the capacity, after the ' +
        'refill and before the question.',
    ],
    hintsFor: {
      burst: [3],
      border:
        'Tokens must return gradually. Add those earned since the last request, instead of filling the bucket at ' +
        'once.',
      refill:
        'Every request must pass the refill before the question. Ask for a whole token, and take it only on the ' +
        'Yes path.',
    },
    reference: {
      design: flowchart(
        'Start[Request arrives] --> Refill["tokens += (now - last) * refill, last = now"]',
        'Refill --> Cap["tokens = min(tokens, capacity)"]',
        'Cap --> Check{tokens >= cost?}',
        TAKE,
        'Check -->|No| Reject[reject]',
      ),
    },
    explanation:
      'The bucket needs no timer: each request adds the tokens that were earned since the previous one. The refill ' +
      'rate limits sustained traffic. ' +
      'The cap comes after the refill, and limits the burst that an idle user can save up.',
    screen: {
      metrics: [
        metric('Allowed', 'admitted', 'calls', { tone: 'fine' }),
        metric('Rejected', 'refused', 'calls'),
        metric('Bucket', 'designTokens', 'tokens left', { none: 'no variable is named tokens' }),
      ],
      chart: 'designTokens',
    },
    speed: 5,
  },
  {
    key: '2.3',
    kind: 'settings',
    problem:
      'A backend can handle 60 calls per second. Normally 100 users send 40 in total, and five users share each IP ' +
      'address. Every call must pass a **per-user**, a **per-IP** and a **global** limit. Set the three rates so ' +
      'that each stops its kind of overload without hurting normal users.',
    controls: [
      { param: 'userRate', min: 1, max: 100, step: 1 },
      { param: 'addressRate', min: 1, max: 100, step: 1 },
      { param: 'globalRate', min: 10, max: 200, step: 5 },
    ],
    starter: { userRate: 100, addressRate: 100, globalRate: 200 },
    requirements: [
      requirement('backend', 'In a rush, allow 50 to 60 per second', {
        ...service({ pattern: 'none', background: 200, addresses: 100 }),
        until: 20_000,
        // The global bucket starts with one second's quota.
        claims: [{ value: 'count.gates.allows', atLeast: 1000, atMost: 1260 }],
        misses: [
          {
            when: [{ value: 'count.gates.allows', above: 1260 }],
            text:
              'The backend received {count.gates.allows} calls in 20 s, which is more than 60 per second. The rush ' +
              'comes from many users and addresses, so only the global limit bounds their sum.',
            showAt: { part: 'gates.allows', times: 1261 },
          },
          {
            text:
              'Only {count.gates.allows} calls were allowed in 20 s, ' +
              'so the limits leave part of the backend’s capacity unused.',
            showAt: { part: 'gates.denies' },
          },
        ],
      }),
      requirement('user', 'If one user floods, reject no other', {
        ...service({}),
        until: 20_000,
        claims: [{ value: 'othersRefused', atMost: 0.005 }],
        misses: [
          {
            when: [{ value: 'refusedByAll', above: 'refusedByAddress' }],
            text:
              'The per-user limit lets user 1 use up the global quota, ' +
              'so {droppedOthers} calls from other users were rejected.',
            showAt: { probe: 'droppedOthers', atLeast: 1 },
          },
          {
            text:
              '{droppedOthers} calls from other users were rejected. The per-IP limit must leave room for one user ' +
              'at the per-user limit and for the others who share that address.',
            showAt: { probe: 'droppedOthers', atLeast: 1 },
          },
        ],
      }),
      requirement('address', 'Hold one address to 20 per second', {
        ...service({ pattern: 'none', background: 200, addresses: 1 }),
        until: 20_000,
        claims: [{ value: 'count.gates.allows', atMost: 420 }],
        misses: [
          {
            text:
              'All users here share one address, which got {count.gates.allows} calls in 20 s. Each has its own quota, ' +
              'so only the per-IP limit can hold them to 20 per second, and yours is {addressRate}.',
            showAt: { part: 'gates.allows', times: 421 },
          },
        ],
      }),
      requirement('busy', 'Allow a busy user 4 per second', {
        ...service({ pattern: 'steady', patternRate: 3.5 }),
        until: 20_000,
        claims: [{ value: 'droppedFirst', equals: 0 }],
        misses: [
          {
            text: 'The limits rejected {droppedFirst} calls of this user, whose rate is legitimate.',
            showAt: { probe: 'droppedFirst', atLeast: 1 },
          },
        ],
      }),
    ],
    hints: [
      'Each limit has one job. The global limit protects the backend, ' +
        'so start by setting it to the backend’s capacity.',
      'One attacker can own many accounts. The per-IP rate bounds their sum, whatever the per-user rate is.',
      'The per-user rate must exceed the busy user’s 4 per second, and stay well below the per-IP rate. Try about 6.',
    ],
    hintsFor: { backend: [1], user: [3], address: [2], busy: [3] },
    reference: { userRate: 6, addressRate: 20, globalRate: 60 },
    explanation:
      'The limits are nested: user, then address, then service. The narrowest one stops a flood before it can use up ' +
      'a quota that others share. The wider ones stop what no single user shows: many accounts on one address, or a ' +
      'rush from everywhere.',
    screen: {
      pictureHeight: 240,
      diagram: 'gates',
      metrics: [
        metric('Allowed', 'followedOthers', 'calls from other users', { tone: 'fine' }),
        metric('User 1', 'droppedFirst', 'calls rejected'),
        'droppedOthers',
      ],
      chart: 'users',
    },
    speed: 2,
  },
]
