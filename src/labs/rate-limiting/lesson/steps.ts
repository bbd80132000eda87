import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params
type Settings = ScenarioRecipe<P>['set']

/** One client sends a burst from 1 s to 3 s, and nothing else. */
const burst = (set?: Settings): ScenarioRecipe<P> => ({
  preset: 'token-bucket',
  set: { patternCalls: 100, patternSpread: 2000, background: 0, ...set },
})

/** One client sends calls at random times. */
const randomCalls = (set: Settings): ScenarioRecipe<P> => ({ preset: 'token-bucket', set: { pattern: 'none', ...set } })

/** User 1 floods a service of 100 users from 1 s to 2 s. */
const flood = (userBurst: number): ScenarioRecipe<P> => ({
  preset: 'noisy',
  keepActs: false,
  set: {
    showTokenBucket: false,
    showSlidingLog: false,
    addresses: 100,
    addressRate: 900,
    background: 120,
    pattern: 'bursts',
    patternCalls: 600,
    patternSpread: 1000,
    globalRate: 200,
    userRate: 10,
    userBurst,
  },
})

export const lesson: Lesson<P> = {
  goal: 'Explain how a rate limiter protects a backend from bursts and noisy users, and choose its rate and burst size.',
  steps: [
    {
      key: 'parts',
      title: 'A limiter decides which calls pass',
      text:
        'Clients call a backend through a **rate limiter**. This one is a **token bucket**: it holds up to ' +
        '{capacity} tokens and refills at {refill}. Each call takes one token. A call that finds none is ' +
        'rejected.',
      scenario: randomCalls({ background: 1 }),
      pauseAt: { at: 8000 },
      screen: { metrics: ['admitted'], chart: 'tokens' },
      controls: ['background'],
      result:
        '**All {admitted} calls were allowed.** Each dip in the Tokens chart is a call. Tokens are added faster ' +
        'than these clients use them, so the bucket never runs out.',
      claims: [
        { value: 'refused', equals: 0 },
        { value: 'admitted', atLeast: 3 },
      ],
    },
    {
      key: 'no-limit',
      title: 'Without a limit',
      text:
        'Suppose that the backend can handle only a few calls per second. The limit is now so high that it has no ' +
        'effect, and a faulty client sends a **burst** of {patternCalls} calls in {patternSpread}.',
      scenario: burst({ capacity: 1000, refill: 1000 }),
      pauseAt: { at: 3000 },
      screen: { metrics: ['admitted'], chart: 'outcomes' },
      controls: ['patternCalls'],
      result:
        '**All {admitted} calls reached the backend**, so one client decided how much load it received. This lab ' +
        'only counts calls, but a real backend would slow down or fail for every user.',
      claims: [{ value: 'admitted', equals: 'patternCalls' }],
    },
    {
      key: 'bucket',
      title: 'The bucket caps a burst',
      text:
        'The client sends the same {patternCalls} calls in {patternSpread}. This time the bucket starts with its ' +
        'full **capacity** of {capacity} tokens, and its **refill rate** is {refill}.',
      scenario: burst(),
      pauseAt: { at: 2990 },
      baseline: { title: 'without a limit', set: { capacity: 1000, refill: 1000 } },
      screen: { metrics: ['admitted', 'refused'], chart: 'tokens' },
      prediction: {
        question: 'How many of the {patternCalls} calls reach the backend?',
        options: [
          {
            label: 'About 4',
            claims: [{ value: 'admitted', below: 'capacity' }],
            feedback: 'That counts only the refill. The tokens already in the bucket can be spent at once.',
          },
          {
            label: 'Exactly {capacity}',
            claims: [{ value: 'admitted', equals: 'capacity' }],
            feedback: 'That counts only the stored tokens. The bucket keeps refilling during the burst.',
          },
          {
            label: '13 or 14',
            claims: [{ value: 'admitted', atLeast: 13, atMost: 14 }],
            feedback: 'The burst spends the stored tokens, and then each new token as it is added.',
          },
        ],
      },
      result:
        'The bucket **allowed {admitted} calls and rejected {refused}**. Its capacity sets the largest burst that ' +
        'can pass at once. When it is empty, calls pass only at the refill rate.',
      claims: [
        { value: 'admitted', above: 'capacity' },
        { value: 'tokensFirst', below: 1 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost: rejecting normal traffic',
      text:
        'A limiter cannot tell good calls from bad ones. These clients average {background}, which is below the ' +
        'refill rate of {refill}. To forbid bursts, someone has cut the bucket capacity to {capacity}.',
      scenario: randomCalls({ background: 1.5, capacity: 1 }),
      speed: 5,
      pauseAt: { at: 30_000 },
      baseline: { title: 'with a capacity of 10', set: { capacity: 10 } },
      screen: { metrics: ['refused'], chart: 'outcomes' },
      controls: ['capacity', 'background'],
      result:
        '**{refused} of {calls} calls were rejected**, compared with {against.refused} at a capacity of ' +
        '{against.capacity}. Normal calls often arrive close together, so the bucket needs spare tokens even when ' +
        'the average rate is low.',
      claims: [
        { value: 'refusedShare', atLeast: 0.2 },
        { value: 'against.refused', below: 'refused', factor: 0.25 },
      ],
    },
    {
      key: 'boundary',
      title: 'Counting calls per window',
      text:
        'Two other limiters allow {limit} calls per {window}. A **fixed window** resets its counter every ' +
        '{window}. A **sliding log** counts the calls of the last {window}. A client sends {patternCalls} calls ' +
        'just before a reset and {patternCalls} just after it.',
      scenario: { preset: 'boundary', set: { background: 0 } },
      from: 2500,
      pauseAt: { at: 6200 },
      baseline: { title: 'with a sliding log', set: { focus: 'slidingLog' } },
      screen: { picture: 'side', metrics: ['admitted', 'tooMany'], chart: 'window' },
      prediction: {
        question: 'How many of these calls does the fixed window allow?',
        options: [
          {
            label: '{limit}, its limit',
            claims: [{ value: 'admitted', equals: 'limit' }],
            feedback: 'The limit applies to each window separately, and these calls fall into two windows.',
          },
          {
            label: 'Twice its limit',
            claims: [{ value: 'admitted', equals: 'limit', factor: 2 }],
            feedback: 'The reset erases the first burst from the counter, so the second burst gets a full quota.',
          },
          {
            label: 'All of them',
            claims: [{ value: 'admitted', equals: 'calls' }],
            feedback: 'Each window still rejects the calls that exceed its own limit.',
          },
        ],
      },
      result:
        'The fixed window allowed **{admitted} calls in under 2 s**, although its limit is {limit} per {window}. ' +
        'The sliding log allowed {against.admitted}. It is exact, but it must store a timestamp for every allowed ' +
        'call.',
      claims: [
        { value: 'fixedMost', equals: 'limit', factor: 2 },
        { value: 'against.admitted', equals: 'limit' },
        { value: 'against.kept', above: 'kept' },
      ],
    },
    {
      key: 'tiers',
      title: 'One bucket for each user',
      text:
        'A **multi-tier** limiter has a bucket per user, one per IP address and a **global** one that everyone ' +
        'shares. A call needs a token from all three. One of {users} users now sends {patternCalls} calls in ' +
        '{patternSpread}. Each user’s bucket holds {userBurst}.',
      scenario: flood(80),
      speed: 0.5,
      pauseAt: { at: 2000 },
      screen: { metrics: ['droppedOthers'], chart: 'users' },
      controls: ['userBurst', 'userRate'],
      result: 'User 1 emptied its own bucket and had {droppedFirst} calls rejected. **No other user was affected.**',
      claims: [
        { value: 'droppedOthers', equals: 0 },
        { value: 'refusedByAll', equals: 0 },
        { value: 'droppedFirst', atLeast: 400 },
      ],
    },
    {
      key: 'large-burst',
      title: 'A user burst that is too large',
      text:
        'Someone raises “Multi-tier: user burst”, the capacity of each user’s bucket, to {userBurst}. Each user’s ' +
        'refill rate is still only {userRate}. The global bucket holds one second of its {globalRate} limit. User ' +
        '1 floods again.',
      scenario: flood(500),
      speed: 0.5,
      pauseAt: { at: 2000 },
      baseline: { title: 'with a user burst of 80', set: { userBurst: 80 } },
      screen: { metrics: ['droppedOthers'], chart: 'users' },
      prediction: {
        question: 'Whose calls are rejected during the flood?',
        options: [
          {
            label: 'Calls from user 1 and from other users',
            claims: [
              { value: 'droppedOthers', above: 0 },
              { value: 'droppedFirst', above: 0 },
            ],
            feedback: 'User 1 has saved more tokens than the global bucket holds, and can spend them all at once.',
          },
          {
            label: 'Only calls from user 1',
            claims: [
              { value: 'droppedOthers', equals: 0 },
              { value: 'droppedFirst', above: 0 },
            ],
            feedback:
              'A low refill rate does not limit how fast saved tokens are spent, and each call also takes a global token.',
          },
          {
            label: 'No calls',
            claims: [{ value: 'refused', equals: 0 }],
            feedback: 'The flood is larger than both the user’s bucket and the global bucket.',
          },
        ],
      },
      result:
        'User 1 emptied the global bucket, so **{droppedOthers} calls from other users were rejected**. Such a ' +
        'user is called a **noisy neighbour**. Keep the user burst well below the global capacity that the other ' +
        'users leave free.',
      claims: [
        { value: 'droppedOthers', atLeast: 10 },
        { value: 'against.droppedOthers', equals: 0 },
        { value: 'refusedByAll', above: 'droppedOthers' },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: size each bucket',
      text:
        'Every token bucket has two settings. The **refill rate** limits sustained traffic, and the **capacity** ' +
        'limits bursts. After the last incident, someone cuts the user burst to {userBurst}. User 1 floods once ' +
        'more.',
      scenario: flood(1),
      pauseAt: { at: 4000 },
      baseline: { title: 'with a user burst of 80', set: { userBurst: 80 } },
      screen: { metrics: ['droppedOthers'], chart: 'users' },
      controls: ['userBurst', 'userRate'],
      result:
        'The flood was contained, but the other users’ own buckets rejected {droppedOthers} of their calls. ' +
        '**Make a bucket large enough for normal bursts, and too small to drain a shared limit.** Set its rate to ' +
        'what the backend can sustain.',
      claims: [
        { value: 'droppedOthers', atLeast: 20 },
        { value: 'refusedByAll', equals: 0 },
        { value: 'against.droppedOthers', equals: 0 },
      ],
    },
  ],
}
