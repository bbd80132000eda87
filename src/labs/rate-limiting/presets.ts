import { definePresets } from '../../contract/declare.ts'
import { PLAY } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import type { LimiterParams, params } from './params/index.ts'

const onlyRows = (...names: readonly (keyof LimiterParams & `show${string}`)[]): Partial<LimiterParams> => ({
  showTokenBucket: false,
  showSlidingLog: false,
  showSlidingCounter: false,
  showFixedWindow: false,
  showLeakyQueue: false,
  ...Object.fromEntries(names.map((name) => [name, true])),
})

const oneByOne = (from: number, every: number, count: number): PlannedAct[] =>
  Array.from({ length: count }, (_, i) => ({ at: from + i * every, do: 'call' }))

const racing = {
  ...onlyRows('showSlidingLog', 'showDistributed'),
  pattern: 'bursts',
  patternCalls: 25,
  patternSpread: 20,
  patternEvery: 6000,
  background: 0,
  focus: 'distributed',
} as const satisfies Partial<LimiterParams>

/** About four calls per second with bursts of 12, for every algorithm. */
export const playLimits: Partial<LimiterParams> = {
  capacity: 12,
  refill: 4,
  limit: 12,
  window: 3000,
  userRate: 4,
  userBurst: 12,
  addressRate: 20,
  globalRate: 50,
  hybridRate: 4,
  hybridBurst: 12,
  hybridLimit: 36,
  hybridWindow: 10_000,
}

/** The Play preset's settings in links and files of format version 1: one user, and a backend that serves instantly. */
export const firstPlayParams: Partial<LimiterParams> = {
  ...onlyRows(),
  focus: 'tokenBucket',
  background: 2,
  gaps: 'even',
  pattern: 'bursts',
  patternCalls: 0,
  patternEvery: 4000,
  order: 'atomic',
  clock: 'server',
  ...playLimits,
}

/** Built-in scenarios. The first is the default. */
export const presets = definePresets<typeof params>([
  {
    key: 'boundary',
    title: 'Burst across the boundary',
    watch: 'Watch both limiters when the window resets.',
    description:
      'Eleven calls arrive just before the window resets at 5 s, and eleven just after. The fixed window ' +
      'allows nearly twice its limit; the sliding log stays within it. See Algorithms side by side.',
    params: onlyRows('showFixedWindow', 'showSlidingLog'),
    seed: 7,
    fault: ['burst'],
    pauseAt: { probe: 'fixedMost', atLeast: 17 },
    summary: [
      'The window reset and made room for {limit} more calls.',
      'The fixed window allowed **{fixedMost} calls** within {window}. Its limit is {limit}.',
    ],
    baseline: { title: 'sliding log', set: { focus: 'slidingLog' } },
    shows: { by: 12_000, parts: { 'bucket.allows': 10, 'bucket.refuses': 3, 'gates.allows': 20 } },
  },
  {
    key: 'reference',
    title: 'Bursts against a bucket and a window',
    watch: 'Watch 25 calls hit a bucket of 20 tokens.',
    description:
      'A 20-token bucket refilling at 10/s gets 25 calls, then 15 more a second later. Then 11 calls hit a ' +
      'limit of 10 per 5 s. Correct and naive limiters agree.',
    params: {
      ...onlyRows('showTokenBucket', 'showSlidingLog', 'showLeakyMeter'),
      pattern: 'none',
      background: 0,
      capacity: 20,
      refill: 10,
      code: 'both',
      focus: 'tokenBucket',
    },
    acts: [
      { at: 1000, do: 'burst', with: { calls: 25 } },
      { at: 2000, do: 'burst', with: { calls: 15 } },
      ...oneByOne(10_000, 50, 11),
    ],
    shows: { by: 12_000, parts: { 'bucket.allows': 41, 'bucket.refuses': 10 } },
  },
  {
    key: 'noisy',
    title: 'One noisy user among a hundred',
    watch: 'Watch how one noisy user affects the others.',
    description:
      'User 1 sends 60% of all calls and is contained by its own bucket. From 15 s to 25 s, all users share ' +
      'one window and everyone is affected.',
    params: {
      ...onlyRows('showTokenBucket', 'showSlidingLog', 'showGates'),
      users: 100,
      addresses: 20,
      background: 40,
      pattern: 'poisson',
      patternRate: 60,
      userRate: 5,
      userBurst: 20,
      addressRate: 20,
      globalRate: 60,
      focus: 'gates',
    },
    acts: [
      { at: 15_000, set: { countBy: 'everyone', focus: 'slidingLog' } },
      { at: 25_000, set: { countBy: 'user', focus: 'gates' } },
    ],
    seed: 3,
    shows: { by: 30_000, parts: { 'gates.denies': 500, 'gates.allows': 1000 } },
  },
  {
    key: 'waiting',
    title: 'Waiting for a token',
    watch: 'Watch calls wait for their tokens.',
    description:
      'Of a burst of 25 calls, ten pass immediately, ten wait up to 2 s and five are rejected. Waiting is ' +
      'disabled at 20 s, so fifteen are rejected.',
    params: {
      ...onlyRows('showTokenBucket', 'showLeakyQueue'),
      pattern: 'bursts',
      patternCalls: 25,
      patternSpread: 0,
      background: 0,
      refill: 5,
      longestWait: 2000,
      focus: 'tokenBucket',
    },
    acts: [{ at: 20_000, set: { longestWait: 0 } }],
    shows: {
      by: 25_000,
      parts: { 'bucket.waits': 20, 'bucket.goesOn': 20, 'bucket.tooLong': 10, 'bucket.lacks': 15 },
    },
  },
  {
    key: 'replicas',
    title: 'A limit in each replica',
    watch: 'Watch four gateways each allow the whole limit.',
    description:
      'Four gateways each enforce a local limit of 10, so up to 40 calls pass. From 20 s they split the limit ' +
      'and reject calls that a shared limit would allow.',
    params: { ...racing, patternCalls: 40, patternSpread: 1000, order: 'alone' },
    acts: [{ at: 20_000, set: { order: 'divided' } }],
    seed: 4,
    shows: { by: 30_000, parts: { 'bucket.allows': 40, 'bucket.refuses': 40 } },
  },
  {
    key: 'racing',
    title: 'Four gateways racing',
    watch: 'Watch gateways race on the shared count.',
    description:
      'Bursts of 25 hit four gateways that are 20 ms from the shared counter, so they read stale counts. At 20 ' +
      's, check-and-add becomes atomic.',
    params: { ...racing, code: 'both', order: 'readThenAdd', clock: 'server', latency: 20 },
    acts: [{ at: 20_000, set: { order: 'atomic' } }],
    seed: 5,
    shows: { by: 30_000, parts: { 'bucket.allows': 40, 'bucket.refuses': 40 } },
  },
  {
    key: 'skew',
    title: 'Skewed clocks',
    watch: 'Watch one fast clock empty the log too early.',
    description:
      'One gateway’s clock is 4 s ahead, so its calls expire everyone’s entries 4 s early. From 20 s, the ' +
      'server’s clock is used.',
    params: { ...racing, patternEvery: 2500, patternSpread: 1000, order: 'atomic', clock: 'gateway', skew: 4000 },
    acts: [{ at: 20_000, set: { clock: 'server' } }],
    seed: 2,
    shows: { by: 30_000, parts: { 'bucket.allows': 40, 'bucket.refuses': 100 } },
  },
  {
    key: 'random',
    title: 'Random traffic versus theory',
    watch: 'Watch the rejection rate converge on theory.',
    description:
      'Poisson traffic exceeds the limits by 20%. Speed up the run to see the sliding log’s rejection rate ' +
      'approach the predicted 30.2%, then chart another limiter.',
    params: {
      ...onlyRows('showTokenBucket', 'showSlidingLog'),
      pattern: 'none',
      background: 24,
      limit: 10,
      window: 500,
      capacity: 10,
      refill: 20,
      focus: 'slidingLog',
    },
    seed: 11,
    shows: { by: 60_000, parts: { 'bucket.allows': 1000, 'bucket.refuses': 100 } },
  },
  {
    key: 'example',
    title: '45 tokens, one second later',
    watch: 'Watch what one second adds to 45 tokens.',
    description:
      'A 100-token bucket refilling at 10/s holds 45 tokens at 4 s. A call at 5 s finds 55 and leaves 54. See ' +
      'the Token bucket view.',
    params: {
      ...onlyRows('showTokenBucket', 'showLeakyMeter', 'showGcra'),
      pattern: 'none',
      background: 0,
      capacity: 100,
      refill: 10,
      focus: 'tokenBucket',
    },
    acts: [
      { at: 4000, do: 'setTokens', with: { tokens: 45 } },
      { at: 5000, do: 'call' },
    ],
    shows: { by: 6000, parts: { 'bucket.takes': 1, 'bucket.allows': 1 } },
  },
  {
    key: 'token-bucket',
    title: 'Token bucket under a burst',
    watch: 'Watch a burst drain the token bucket.',
    description:
      'Each call takes one token. The bucket holds 10 and refills at 2 per second, so it absorbs the start of ' +
      'a burst and then allows calls only at the refill rate.',
    params: {
      ...onlyRows('showTokenBucket'),
      focus: 'tokenBucket',
      pattern: 'bursts',
      patternCalls: 20,
      patternSpread: 2500,
      background: 0.5,
    },
    seed: 7,
    fault: ['burst'],
    pauseAt: { part: 'bucket.refuses', times: 12 },
    summary: [
      'The bucket is empty, so calls are rejected.',
      'The bucket allowed {admitted} calls and **rejected {refused}**. Its capacity limits the size of a burst, ' +
        'and its refill rate limits sustained traffic.',
    ],
    shows: { by: 20_000, parts: { 'bucket.allows': 20, 'bucket.refuses': 12 } },
  },
  {
    key: PLAY,
    title: 'Play',
    description:
      'Three users share a limit of four calls per second, with bursts of up to 12. It protects a backend that can ' +
      'process 7.5 per second.',
    params: {
      ...firstPlayParams,
      users: 3,
      addresses: 3,
      countBy: 'everyone',
      // A rate of 2/s would synchronise with the refill, and so win either every token during a flood or none.
      background: 1.8,
      // One user's burst and rate leave room for the others within the global limit.
      userBurst: 4,
      globalRate: 7,
      backendWorkers: 3,
    },
    seed: 7,
    from: 2000,
    fault: ['flood', 'endFlood'],
    shows: { by: 10_000, parts: { 'bucket.allows': 17 } },
  },
  {
    key: 'side-by-side',
    title: 'One burst, three algorithms',
    watch: 'Press **Send a burst**, and compare how many calls each passes, and when.',
    description: 'A token bucket, a sliding window and a leaky bucket each allow two calls per second in the long run.',
    example: {
      view: 'side',
      question: 'What does each algorithm do to a burst?',
      settings: ['capacity', 'refill', 'limit'],
      isShownBy: (values) => Object.entries(values).some(([name, isOn]) => name in onlyRows() && isOn),
    },
    params: {
      ...onlyRows('showTokenBucket', 'showSlidingLog', 'showLeakyQueue'),
      focus: 'tokenBucket',
      background: 0.5,
      gaps: 'even',
      pattern: 'bursts',
      patternCalls: 0,
      patternSpread: 0,
    },
    seed: 2,
    from: 8000,
    fault: ['burst'],
    shows: { by: 20_000, parts: { 'bucket.allows': 9 } },
  },
  {
    key: 'token-flow',
    title: 'One bucket, one burst',
    watch: 'Press **Send a burst**, and watch calls take tokens until none is left.',
    description: 'A token bucket holds ten tokens, and gains two per second.',
    example: {
      view: 'bucket',
      question: 'When does a call get a token?',
      settings: ['capacity', 'refill'],
      isShownBy: ({ focus }) => focus === 'tokenBucket',
    },
    params: { ...onlyRows(), focus: 'tokenBucket', background: 1.5, gaps: 'even', pattern: 'bursts', patternCalls: 0 },
    seed: 2,
    from: 2000,
    fault: ['burst'],
    shows: { by: 10_000, parts: { 'bucket.allows': 10 } },
  },
  {
    key: 'multi-user',
    title: 'Three users, one flood',
    watch: 'Press **Flood from user 1**, and watch the three buckets. Then raise the **user rate**.',
    description: 'Each of three users has a bucket and an IP address of its own. All share the global limit.',
    example: {
      view: 'gates',
      question: 'Can one user crowd out the others?',
      loadAndFaultSliders: ['background', 'patternRate'],
      settings: ['userRate', 'addressRate', 'globalRate'],
      isShownBy: ({ focus, users }) => focus === 'gates' && users > 1,
    },
    params: {
      ...onlyRows(),
      ...playLimits,
      focus: 'gates',
      users: 3,
      addresses: 3,
      background: 4.5,
      gaps: 'even',
      pattern: 'steady',
      patternRate: 0.5,
      addressRate: 30,
      globalRate: 16,
    },
    seed: 2,
    from: 2000,
    fault: ['flood', 'endFlood'],
    shows: { by: 10_000, parts: { 'gates.allows': 40, 'gates.readsThird': 5 } },
  },
])
