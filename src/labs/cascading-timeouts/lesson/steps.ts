import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

export const lesson: Lesson<typeof params> = {
  goal:
    'Explain why an overloaded service can stay busy while every request times out, and fix it by rejecting work ' +
    'early.',
  steps: [
    {
      key: 'parts',
      title: 'A chain of three services',
      text:
        'A user calls service A, which calls B, which calls C. Each service waits at most {callTimeout} for the ' +
        'next, its **timeout**. C has {workers} workers, and each needs {serviceTime} per call. The bars at the top ' +
        'follow one request through the chain.',
      scenario: { keepActs: false, set: { arrivalRate: 1 } },
      speed: 2,
      pauseAt: { at: 14_000 },
      screen: { metrics: ['answered'] },
      controls: ['arrivalRate', 'callTimeout'],
      result:
        'At one request per second, {answered} requests have succeeded and none has failed. The diagram counts the ' +
        'calls at C. If all workers are busy, a new call waits in a **queue**, and its caller’s timeout keeps ' +
        'running.',
      claims: [
        { value: 'answered', above: 1 },
        { value: 'failed', equals: 0 },
      ],
    },
    {
      key: 'overload',
      title: 'More requests than C can serve',
      text:
        'C can finish 2.5 calls per second, but now 5 arrive per second. The rest join the queue, and workers take ' +
        'the oldest call first. Each call needs {serviceTime} of work, and its caller times out after {callTimeout}.',
      scenario: { keepActs: false },
      speed: 2,
      pauseAt: { at: 25_200 },
      screen: { metrics: ['wasted'], chart: 'line' },
      prediction: {
        question: 'After 20 s of this load, how many new requests succeed?',
        options: [
          {
            label: 'All of them, but more slowly',
            claims: [{ value: 'failed', equals: 0 }],
            feedback: 'Callers do not wait indefinitely. They time out while their calls are still queued.',
          },
          {
            label: 'About half, which is what C can serve',
            claims: [{ value: 'forNobody', below: 0.3 }],
            feedback:
              'C does finish 2.5 calls per second, but each has waited in the queue for so long that it finishes too ' +
              'late.',
          },
          {
            label: 'None',
            claims: [{ value: 'forNobody', equals: 1 }],
            feedback:
              'A call can afford 1 s in the queue. The queue keeps growing, so soon every call waits longer than that.',
          },
        ],
      },
      result:
        'Only {answered} early requests succeeded, and **{failed} timed out**. C is not told when a caller gives up, ' +
        'so it keeps processing these **abandoned** calls. They delay the new calls, which then time out too, all ' +
        'the way up the chain.',
      claims: [
        { value: 'answered', below: 'failed', factor: 0.35 },
        { value: 'refused', equals: 0 },
        { value: 'count.call.forNobody', above: 20 },
      ],
    },
    {
      key: 'longer',
      title: 'A mistake: raising the timeout',
      text:
        'The obvious fix is to wait longer, so “Call timeout” is now {callTimeout}. Each row shows the calls of one ' +
        'worker at C. Watch the **goodput**: the rate of calls that finish while their caller is still waiting.',
      scenario: { keepActs: false, set: { callTimeout: 9000 } },
      speed: 2,
      pauseAt: { at: 30_000 },
      baseline: { title: 'with 5 s timeouts', set: { callTimeout: 5000 } },
      screen: { picture: 'work', metrics: ['answered', 'wasted'], chart: 'line' },
      prediction: {
        question: 'Does the longer timeout restore the goodput?',
        options: [
          {
            label: 'Only for the first few seconds',
            claims: [
              { value: 'answered', above: 'against.answered' },
              { value: 'forNobody', atLeast: 0.9 },
            ],
            feedback: 'Calls still arrive faster than C finishes them, so the queueing delay soon exceeds any timeout.',
          },
          {
            label: 'Yes, for as long as the load lasts',
            claims: [{ value: 'forNobody', below: 0.3 }],
            feedback:
              'A timeout adds no capacity. The queue keeps growing until calls wait longer than the new timeout.',
          },
        ],
      },
      result:
        'Now {answered} requests succeeded instead of {against.answered}, and then the goodput collapsed again. ' +
        'Every worker is busy, but **{forNobody} of the work** in the last 10 s was wasted on abandoned calls.',
      claims: [
        { value: 'answered', above: 'against.answered' },
        { value: 'forNobody', atLeast: 0.9 },
        { value: 'line', above: 0 },
      ],
    },
    {
      key: 'retries',
      title: 'A mistake: retrying at every service',
      text:
        'Retrying failed calls is another tempting fix. Here A and B each retry {retryAttempts} times, which makes ' +
        'three attempts per call. In this run, C returns an error for every call, so that the attempts are easy to ' +
        'count.',
      scenario: { preset: 'attempts', keepActs: false, set: { depth: 3, retryAttempts: 2, errorShare: 1 } },
      pauseAt: { at: 8000 },
      baseline: { title: 'without retries', set: { retryAttempts: 0 } },
      screen: { metrics: [], chart: 'perUser' },
      prediction: {
        question: 'How many calls does C receive for each user request?',
        options: [
          {
            label: 'Three',
            claims: [{ value: 'atC', atMost: 'users', factor: 3 }],
            feedback: 'B makes three attempts, but then it reports an error, and A’s retry starts B again.',
          },
          {
            label: 'Nine',
            claims: [{ value: 'perUser', atLeast: 8, atMost: 10 }],
            feedback: 'Each of A’s three attempts makes B send three of its own, so the attempts multiply.',
          },
          {
            label: 'Twenty-seven',
            claims: [{ value: 'perUser', atLeast: 20 }],
            feedback:
              'Twenty-seven calls would take three layers of retries. C calls no other service, so only A and B retry.',
          },
        ],
      },
      result:
        'C received **{atC} calls for {users} requests**. This is **retry amplification**: a failing service gets ' +
        'the most load when it can least handle it. Retry at one layer only, and do not rely on retries to fix an ' +
        'overload.',
      claims: [
        { value: 'atC', above: 'users', factor: 8 },
        { value: 'against.atC', atMost: 'against.users' },
      ],
    },
    {
      key: 'cancel',
      title: 'Tell C when the caller gives up',
      text:
        'C is overloaded again. “Deadline propagation” sends each call’s **deadline**, the time at which its caller ' +
        'will give up, along the chain. “Cancellation” stops the call at that moment and frees its worker.',
      scenario: { keepActs: false, set: { cancels: true, passesDeadline: true } },
      speed: 2,
      pauseAt: { at: 30_000 },
      baseline: { title: 'without cancellation', set: { cancels: false, passesDeadline: false } },
      screen: { picture: 'work', metrics: ['answered', 'wasted'], chart: 'line' },
      controls: ['passesDeadline', 'cancels'],
      result:
        'The queue holds {line} calls instead of {against.line}, but **only {answered} requests succeeded**. Workers ' +
        'still start calls that have less than {serviceTime} left, and those are cancelled before they finish. C ' +
        'must reject such calls before it starts them.',
      claims: [
        { value: 'line', below: 'against.line', factor: 0.5 },
        { value: 'answered', atMost: 'against.answered', factor: 1.2 },
        { value: 'forNobody', atLeast: 0.9 },
      ],
    },
    {
      key: 'shed',
      title: 'Reject what cannot be served',
      text:
        'Rejecting excess work immediately is called **load shedding**. The simplest form is a short queue. “Queue ' +
        'capacity at C” is now {queueRoom} calls, and C rejects any call that finds the queue full.',
      scenario: { keepActs: false, set: { queueRoom: 2 } },
      speed: 2,
      pauseAt: { at: 30_000 },
      baseline: { title: 'with an unbounded queue', set: { queueRoom: 10_000 } },
      screen: { picture: 'work', metrics: ['answered', 'failed'], chart: 'line' },
      controls: ['queueRoom'],
      result:
        '**{answered} requests succeeded** instead of {against.answered}. The cost is that {refused} were rejected, ' +
        'but those users found out immediately. Some queued calls still waited too long, so {wasted} of the work was ' +
        'wasted.',
      claims: [
        { value: 'answered', above: 'against.answered', factor: 3 },
        { value: 'refused', above: 20 },
        { value: 'wasted', above: 0, below: 0.5 },
      ],
    },
    {
      key: 'check',
      title: 'Check the deadline before starting',
      text:
        'The right queue capacity depends on C’s speed, which can change. A “Deadline check” adapts: a worker ' +
        'rejects a call that has less time left than recent calls took. Here C starts with enough capacity and ' +
        'then becomes three times slower.',
      scenario: {
        keepActs: false,
        set: { arrivalRate: 16, serviceTime: 400, callTimeout: 2000, begins: 'canFinish' },
        acts: [{ at: 5000, set: { service: 'slow' } }],
      },
      speed: 2,
      pauseAt: { at: 30_000 },
      baseline: { title: 'rejecting only expired calls', set: { begins: 'notOver' } },
      screen: { picture: 'work', metrics: ['answered', 'wasted'], chart: 'work' },
      controls: ['begins', 'service'],
      result:
        'Once its estimate caught up, C rejected the calls that could not finish, and **{answered} requests ' +
        'succeeded**. If it rejected only calls whose deadline had already passed, {against.answered} would have ' +
        'succeeded.',
      claims: [
        { value: 'answered', above: 'against.answered', factor: 1.5 },
        { value: 'forNobody', below: 0.3 },
        { value: 'against.forNobody', above: 0.8 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary',
      text:
        'Under overload, queueing uses up each call’s timeout, and the service works only on abandoned calls. Longer ' +
        'timeouts postpone this, and retries add load. Shedding load keeps the work useful. Here C gets 3.5 requests ' +
        'per second and has no queue.',
      scenario: { keepActs: false, set: { arrivalRate: 3.5, queueRoom: 0 } },
      speed: 10,
      pauseAt: { at: 90_000 },
      baseline: { title: 'without load shedding', set: { queueRoom: 10_000 } },
      screen: { metrics: ['answered', 'wasted'] },
      controls: ['queueRoom', 'begins', 'arrivalRate'],
      result:
        'By rejecting {refused} requests, C **served {answered}** and wasted no work. By accepting all of them, it ' +
        'would have served {against.answered}. Load shedding adds no capacity, but it spends the existing capacity ' +
        'on requests that can succeed.',
      claims: [
        { value: 'wasted', equals: 0 },
        { value: 'answered', above: 'against.answered', factor: 2 },
      ],
    },
  ],
}
