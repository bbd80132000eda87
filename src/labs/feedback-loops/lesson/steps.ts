import type { Lesson } from '../../../contract/lesson-step.ts'
import type { params } from '../params.ts'

/** How retries sustain an outage, and how to break the loop. */
export const lesson: Lesson<typeof params> = {
  goal: 'Tell a reinforcing feedback loop from a balancing one, and size a retry budget that prevents a retry storm.',
  steps: [
    {
      key: 'service',
      title: 'Clients, a queue and a service',
      text:
        'Clients send requests at {arrivalRate}. The requests wait in a **queue** for a service whose **capacity** ' +
        'is 300/s. A client waits up to {timeout} for a response and then **times out**. **Goodput** is the rate ' +
        'of requests that succeed in time.',
      scenario: { preset: 'storm', set: { late: 'none' }, keepActs: false },
      pauseAt: { at: 5000 },
      screen: { metrics: ['share'], chart: 'users' },
      controls: ['arrivalRate'],
      result:
        'All {answered} completed requests succeeded. The service uses about two thirds of its capacity, so the ' +
        'queue stays almost empty and goodput matches demand. That looks like a comfortable safety margin.',
      claims: [
        { value: 'late', equals: 0 },
        { value: 'work', below: 100 },
        { value: 'capacity', equals: 300 },
        { value: 'arrivalRate', equals: 200 },
      ],
    },
    {
      key: 'pause',
      title: 'A short pause',
      text:
        'The service pauses for 2 s, as it might during garbage collection, and the queue grows. Clients that time ' +
        'out give up. The service does not know this, so it still processes their requests when it resumes.',
      scenario: { preset: 'storm', set: { late: 'none' } },
      pauseAt: { at: 13_000 },
      speed: 2,
      screen: { metrics: ['late', 'recovery'], chart: 'work' },
      result:
        '{late} requests failed, but the service **recovered by itself in {recovery}**. The timeouts did not change ' +
        'the load, so the spare capacity drained the queue.',
      claims: [{ state: 'condition.steady' }, { value: 'late', above: 0 }, { value: 'recovery', atMost: 6000 }],
    },
    {
      key: 'storm',
      title: 'Clients retry once',
      text:
        'To save those requests, each client now **retries** once after a timeout. Everything else is the same: ' +
        'demand is {arrivalRate}, capacity is 300/s, and the service pauses for 2 s.',
      scenario: { preset: 'storm' },
      pauseAt: { at: 20_000 },
      speed: 2,
      baseline: { title: 'without retries', set: { late: 'none' } },
      screen: { metrics: ['late'], chart: 'calls' },
      prediction: {
        question: 'What happens after the service resumes?',
        options: [
          {
            label: 'It recovers, and fewer requests fail',
            claims: [{ state: 'condition.steady' }, { value: 'late', below: 'against.late' }],
            feedback: 'A retry joins the back of the same long queue, so it times out too.',
          },
          {
            label: 'It recovers, but takes a few seconds longer',
            claims: [{ state: 'condition.steady' }, { value: 'late', atLeast: 'against.late' }],
            feedback: 'The queue drains only if attempts stay below capacity, and retries double the attempts.',
          },
          {
            label: 'It does not recover',
            claims: [{ state: 'condition.collapsed' }],
            feedback: 'With one retry each, 200 requests become 400 attempts per second, and the capacity is 300.',
          },
        ],
      },
      result:
        'The pause is long over, yet **goodput is zero**. Timeouts cause retries, retries lengthen the queue, and a ' +
        'longer queue causes more timeouts. An effect that strengthens its own cause is a **reinforcing feedback ' +
        'loop**. This one is called a **retry storm**.',
      claims: [{ value: 'recent', equals: 0 }, { value: 'work', above: 5000 }, { state: 'against.condition.steady' }],
    },
    {
      key: 'retry-delay',
      title: 'A tempting fix: wait before retrying',
      text:
        'A common response is to add a **backoff**, a wait before each retry. “Retry delay” is now {tryAfter} on ' +
        'average, which is as long as the pause itself. Every request that times out is still retried once.',
      scenario: { preset: 'storm', set: { tryAfter: 2000 } },
      pauseAt: { at: 25_000 },
      speed: 5,
      screen: { metrics: ['repeated'], chart: 'calls' },
      prediction: {
        question: 'Does this delay prevent the retry storm?',
        options: [
          {
            label: 'No, the service stays overloaded',
            claims: [{ state: 'condition.collapsed' }],
            feedback: 'The delay changes when the retries arrive, but not how many there are.',
          },
          {
            label: 'Yes, the retries arrive after the pause',
            claims: [{ state: 'condition.steady' }],
            feedback: 'The queue outlasts the pause. The retries arrive before it has drained and fill it again.',
          },
        ],
      },
      result:
        'Attempts still exceed capacity, and the queue holds **{work} of work**, far more than the {timeout} timeout. ' +
        'A delay helps only if the queue drains before the retries arrive. Once the storm has started, the number ' +
        'of attempts must fall.',
      claims: [
        { value: 'recent', equals: 0 },
        { value: 'work', above: 'timeout', factor: 4 },
      ],
    },
    {
      key: 'throttle',
      title: 'A balancing loop',
      text:
        'Demand is now {arrivalRate}, above the capacity. Instead of retrying, clients **throttle** themselves: the ' +
        'more requests fail, the fewer they send. In the diagram, the link from “Timed out” to “Attempts” has ' +
        'changed from + (increases) to − (decreases).',
      scenario: { preset: 'throttle' },
      pauseAt: { at: 31_000 },
      speed: 2,
      baseline: { title: 'without throttling', set: { late: 'none' } },
      screen: { metrics: ['share'], chart: 'work' },
      controls: ['late'],
      result:
        'Timeouts reduced the load that caused them, so the queue drained and requests succeed again. Without ' +
        'throttling, none would. An effect that weakens its own cause is a **balancing feedback loop**. The cost is ' +
        'that clients dropped {count.call.holds} requests without sending them.',
      claims: [
        { value: 'work', below: 'timeout' },
        { value: 'recent', above: 0.2 },
        { value: 'against.recent', equals: 0 },
      ],
    },
    {
      key: 'budget',
      title: 'Limit the retries with a budget',
      text:
        'You can also keep retries and weaken the loop. A **retry budget** allows retries only up to a percentage ' +
        'of recent new requests, here {budget}. Demand is back at {arrivalRate}, so even with retries the attempts ' +
        'stay below capacity.',
      scenario: { preset: 'storm', set: { budget: 0.3 } },
      pauseAt: { at: 20_000 },
      speed: 2,
      baseline: { title: 'without a budget', set: { budget: 0 } },
      screen: { metrics: ['recovery', 'repeated'], chart: 'calls' },
      controls: ['budget'],
      result:
        'Clients sent {repeated} retries instead of {against.repeated}, and the service **recovered in {recovery}**. ' +
        'That is slower than with no retries, because retries use some of the spare capacity. The larger the ' +
        'budget, the longer a queue takes to drain.',
      claims: [
        { state: 'condition.steady' },
        { state: 'against.condition.collapsed' },
        { value: 'recovery', above: 6000 },
        { value: 'repeated', below: 'against.repeated', factor: 0.3 },
      ],
    },
    {
      key: 'budget-cost',
      title: 'The cost of a small budget',
      text:
        'Retries exist for a reason. In this run the service never pauses, but {errors} of attempts fail at ' +
        'random, and a second attempt usually succeeds. “Retry budget” is only {budget}.',
      scenario: { preset: 'storm', set: { errors: 0.2, budget: 0.05 }, keepActs: false },
      pauseAt: { at: 15_000 },
      speed: 2,
      baseline: { title: 'without a budget', set: { budget: 0 } },
      screen: { metrics: ['share'], chart: 'users' },
      controls: ['budget', 'errors'],
      result:
        'The success rate is **{share}**, compared with {against.share} without a budget, because most failed ' +
        'requests were not allowed a retry. Make the budget large enough for your normal error rate, and well ' +
        'below your spare capacity.',
      claims: [
        { value: 'share', below: 'against.share', factor: 0.92 },
        { value: 'repeated', below: 'count.call.fails', factor: 0.5 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: look for the loop',
      text:
        'Retries are only one example. Here clients never retry, but a long queue makes health checks fail, which ' +
        'removes capacity. With less capacity, the queue grows even longer. Watch “Queue” and “Capacity”.',
      scenario: { preset: 'spiral' },
      pauseAt: { at: 15_000 },
      speed: 2,
      baseline: { title: 'with fixed capacity', set: { waiting: 'fixed' } },
      screen: { metrics: ['late'], chart: 'capacity' },
      controls: ['waiting'],
      result:
        'Capacity fell to {capacity}, and the same short pause became a lasting outage. **A reinforcing loop keeps ' +
        'a failure going after its trigger has gone.** Ask what each failure makes your system do next. Then limit ' +
        'that reaction, as a budget does, or reverse it, as throttling does.',
      claims: [
        { state: 'condition.collapsed' },
        { state: 'against.condition.steady' },
        { value: 'capacity', below: 'arrivalRate' },
        { value: 'repeated', equals: 0 },
      ],
    },
  ],
}
