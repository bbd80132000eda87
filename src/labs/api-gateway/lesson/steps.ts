import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

const breaks = { at: 2000, do: 'break' }
const floods = { at: 2000, do: 'noisy' }

export const lesson: Lesson<typeof params> = {
  goal:
    'Explain what each stage of a gateway protects, and combine load balancing, breakers and retries to hide faulty ' +
    'backends.',
  steps: [
    {
      key: 'parts',
      title: 'One entrance for many servers',
      text:
        'An **API gateway** receives every request and forwards it to one of {backends} servers, the **backends**. ' +
        'First it checks the caller’s **token**, which proves who they are, and the token’s **scope**, which says ' +
        'what they may do.',
      scenario: { keepActs: false },
      pauseAt: { at: 4000 },
      screen: { metrics: ['answered', 'hurt'] },
      controls: ['arrivalRate'],
      result:
        'The gateway rejected {denied} requests with a bad token or scope, and its **load balancer** spread the rest ' +
        'over the backends. The “Failed” metric counts only **legitimate** requests, those from ordinary users with ' +
        'valid access. None has failed.',
      claims: [
        { value: 'denied', above: 1 },
        { value: 'hurt', equals: 0 },
        { value: 'leastShare', above: 0.05 },
      ],
    },
    {
      key: 'limit',
      title: 'Limit each user',
      text:
        'One user starts sending 600 requests per second, as much as all the backends can serve. A **rate limit** ' +
        'rejects requests above a set rate with status 429. The token identifies the user, so each one gets their ' +
        'own “User limit” of {userRate}.',
      scenario: { keepActs: false, acts: [floods] },
      pauseAt: { at: 8000 },
      baseline: { title: 'without a user limit', set: { userRate: 0 } },
      screen: { metrics: ['hurt'], chart: 'answers' },
      controls: ['userRate', 'noisyRate'],
      result:
        'The limit rejected {limited} of the noisy user’s requests, and **no legitimate request failed**. Without ' +
        'it, the backends would have been overloaded, and {against.hurt} requests from other users would have ' +
        'failed. “Succeeded” is lower because it also counts the noisy user.',
      claims: [
        { value: 'limited', above: 3000 },
        { value: 'hurt', equals: 0 },
        { value: 'against.hurt', above: 100 },
      ],
    },
    {
      key: 'fast-failure',
      title: 'A backend breaks',
      text:
        '“Load balancing” is set to “Least connections”: each request goes to the backend with the fewest requests ' +
        'in progress. A healthy backend takes about {serviceTime}. Backend 3 is about to break and return an error ' +
        'after only 2 ms.',
      scenario: { keepActs: false, acts: [breaks] },
      pauseAt: { at: 6000 },
      baseline: { title: 'with round robin', set: { balance: 'roundRobin' } },
      screen: { metrics: ['hurt'], chart: 'shares' },
      prediction: {
        question: 'How much of the traffic will the broken backend receive?',
        options: [
          {
            label: 'Almost none',
            claims: [{ value: 'watchedShare', below: 0.08 }],
            feedback: 'The load balancer counts requests in progress. It does not look at whether they succeed.',
          },
          {
            label: 'One sixth, like every other backend',
            claims: [{ value: 'watchedShare', atLeast: 0.08, atMost: 0.25 }],
            feedback:
              'Round robin, which takes turns, would send it one sixth. Least connections prefers backends that ' +
              'finish quickly.',
          },
          {
            label: 'Much more than one sixth',
            claims: [{ value: 'watchedShare', above: 0.33 }],
            feedback:
              'It finishes every request almost immediately, so it nearly always looks like the least busy backend.',
          },
        ],
      },
      result:
        'Backend 3 fails so quickly that it always looks idle. It now attracts **{watchedShare} of the traffic**, ' +
        'and {hurt} legitimate requests have failed. A load balancer measures load, so something else must detect ' +
        'errors.',
      claims: [{ value: 'hurt', above: 'against.hurt', factor: 2 }],
    },
    {
      key: 'breaker',
      title: 'Stop using a failing backend',
      text:
        'A **passive health check** watches the responses to real requests. Here each backend has a **circuit ' +
        'breaker**. It is normally Closed. After {errorsInRow} failures in a row it becomes Open, and the load ' +
        'balancer skips that backend.',
      scenario: { keepActs: false, set: { guard: 'breaker' }, acts: [breaks] },
      pauseAt: { at: 6000 },
      baseline: { title: 'without breakers', set: { guard: 'none' } },
      screen: { metrics: ['hurt'], chart: 'shares' },
      controls: ['guard', 'backend3'],
      result:
        'Backend 3’s breaker opened, and **{hurt} requests failed** instead of {against.hurt}. After {openWait}, it ' +
        'will become Half-open and test the backend with a real request. A breaker learns only from failures, so ' +
        'some users still see errors.',
      claims: [
        { state: 'breaker.passedOver' },
        { value: 'hurt', above: 1, atMost: 10 },
        { value: 'against.hurt', above: 300 },
      ],
    },
    {
      key: 'retry',
      title: 'Retry on another backend',
      text:
        'A **retry** sends a failed request to a different backend. “Max attempts” is now {tries}, so each request ' +
        'can be retried once. Backend 3 breaks again, and in addition {flaky} of all connections fail at random.',
      scenario: { keepActs: false, set: { guard: 'breaker', tries: 2, flaky: 0.05 }, acts: [breaks] },
      speed: 2,
      pauseAt: { at: 12_000 },
      baseline: { title: 'without retries', set: { tries: 1 } },
      screen: { picture: false, diagram: 'tries', nested: true, metrics: ['hurt', 'cost'], chart: 'hurt' },
      controls: ['tries', 'flaky'],
      result:
        'With {count.tries.retries} retries, **{hurt} requests failed** instead of {against.hurt}. A request still ' +
        'fails if both attempts fail, or if it is a write that is unsafe to repeat. More attempts hide more errors, ' +
        'at the cost of more work for the backends.',
      claims: [
        { value: 'hurt', above: 1 },
        { value: 'hurt', below: 'against.hurt', factor: 0.2 },
        { value: 'cost', above: 'against.cost' },
      ],
    },
    {
      key: 'poison',
      title: 'A mistake: too many attempts',
      text:
        'If retries help, more may seem better, so “Max attempts” is now {tries}. Then one **poison request** ' +
        'arrives: a request that triggers a bug and crashes the backend that processes it.',
      scenario: { keepActs: false, set: { guard: 'breaker', tries: 6 }, acts: [{ at: 2000, do: 'poison' }] },
      speed: 0.5,
      pauseAt: { at: 3800 },
      baseline: { title: 'with two attempts', set: { tries: 2 } },
      screen: { metrics: ['hurt'], chart: 'usable' },
      prediction: {
        question: 'How many of the six backends will this one request crash?',
        options: [
          {
            label: 'One',
            claims: [{ value: 'usable', equals: 5 }],
            feedback: 'The gateway cannot tell that the request caused the crash, so it retries on another backend.',
          },
          {
            label: 'All six',
            claims: [{ value: 'usable', equals: 0 }],
            feedback:
              'Each crash looks like a failed attempt, and each retry carries the request to a healthy backend.',
          },
          {
            label: 'Two, and then the breakers stop it',
            claims: [{ value: 'usable', equals: 4 }],
            feedback: 'Each breaker watches only its own backend, which looks healthy until the request reaches it.',
          },
        ],
      },
      result:
        'Retries carried the request to **every backend**, and {hurt} legitimate requests have failed. With two ' +
        'attempts, {against.usable} backends would have stayed available. Allow only as many attempts as your error ' +
        'target requires.',
      claims: [
        { value: 'usable', equals: 0 },
        { value: 'against.usable', equals: 4 },
        { value: 'hurt', above: 100 },
      ],
    },
    {
      key: 'slow',
      title: 'A backend that is only slow',
      text:
        'Backend 3 now becomes four times slower, but it still responds correctly. The breakers are on, and “Load ' +
        'balancing” is “Least connections”. Watch the **p99 latency**, the time within which 99% of requests finish.',
      scenario: {
        keepActs: false,
        set: { guard: 'breaker', tries: 2, slowFactor: 4 },
        acts: [{ at: 2000, set: { backend3: 'slow' } }],
      },
      speed: 2,
      pauseAt: { at: 20_000 },
      baseline: { title: 'with peak EWMA', set: { balance: 'peakEwma' } },
      screen: { metrics: [], chart: 'times' },
      prediction: {
        question: 'Will backend 3’s circuit breaker open?',
        options: [
          {
            label: 'No, it stays closed',
            claims: [{ value: 'count.breaker.barred', equals: 0 }],
            feedback: 'This breaker counts errors and timeouts. A slow response that arrives in time is a success.',
          },
          {
            label: 'Yes, after a few slow responses',
            claims: [{ value: 'count.breaker.barred', above: 0 }],
            feedback: 'The breaker would open only if several attempts in a row exceeded the 1 s per-try timeout.',
          },
        ],
      },
      result:
        'No breaker opened, and **{slowShare} of requests** took over 250 ms. Avoiding slow backends is the load ' +
        'balancer’s job. “Peak EWMA” also considers a moving average of each backend’s latency, and lowers this to ' +
        '{against.slowShare}.',
      claims: [
        { value: 'count.breaker.barred', equals: 0 },
        { value: 'against.slowShare', below: 'slowShare', factor: 0.8 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'Each stage handles a different problem. Rate limits contain noisy users, the load balancer avoids busy ' +
        'backends, breakers remove failing ones, and a few retries hide the remaining errors. Here a user floods the ' +
        'gateway while backend 3 breaks.',
      scenario: { keepActs: false, set: { guard: 'breaker', tries: 2 }, acts: [floods, breaks] },
      pauseAt: { at: 6500 },
      baseline: { title: 'with load balancing only', set: { guard: 'none', tries: 1, userRate: 0 } },
      screen: { metrics: ['hurt', 'cost'], chart: 'answers' },
      controls: ['balance', 'guard', 'tries'],
      result:
        'Together they reduced the failed requests from {against.hurt} to **{hurt}**. Each protection also has a ' +
        'cost: limits can reject real users, open breakers reduce capacity, and retries add load and can spread a ' +
        'fault.',
      claims: [
        { value: 'hurt', atMost: 5 },
        { value: 'against.hurt', above: 200 },
      ],
    },
  ],
}
