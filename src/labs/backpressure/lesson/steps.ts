import type { Baseline } from '../../../contract/lesson.ts'
import type { Lesson, ScenarioRecipe } from '../../../contract/lesson-step.ts'
import type { params } from '../params/index.ts'

type P = typeof params
type Settings = ScenarioRecipe<P>['set']

const withoutBackpressure: Baseline<P> = { title: 'without backpressure', set: { reaction: 'ignore' } }

/** Service times vary less than by default, so the depth follows the load and no queueing theory is charted. */
const regular = { serviceDistribution: 'lognormal', serviceVariation: 0.5 } as const

/** From 2 s, the consumer handles 50 of the 80 items that are offered per second. */
const slowdown = (set?: Settings): ScenarioRecipe<P> => ({
  set: { ...regular, ...set },
  keepActs: false,
  acts: [{ at: 2000, do: 'slow' }],
})

/** At 2 s, the producers generate twice as many items as the queue holds. */
const burst = (prefetch: number): ScenarioRecipe<P> => ({
  set: { ...regular, reaction: 'credit', prefetch },
  keepActs: false,
  acts: [{ at: 2000, do: 'burst', with: { items: 200 } }],
})

export const lesson: Lesson<P> = {
  goal: 'Explain why a larger queue cannot fix overload, and use watermarks or credit to slow producers without losing work.',
  steps: [
    {
      key: 'parts',
      title: 'Producers, a queue and a consumer',
      text:
        'Four **producers** send work items at a total of {offered}. One **consumer** processes them in about ' +
        '{serviceTime} each. Items wait in a **queue** that holds up to {capacity}. The number waiting is the ' +
        'queue **depth**.',
      scenario: { set: regular, keepActs: false },
      pauseAt: { at: 5000 },
      screen: { metrics: ['served'], chart: 'depth' },
      controls: ['offered'],
      result:
        'The consumer is faster than the producers, so the queue stays short. **{served} items were served** and ' +
        'none were lost.',
      claims: [{ state: 'machine.accepting' }, { value: 'lost', equals: 0 }, { value: 'meanDepth', below: 10 }],
    },
    {
      key: 'overflow',
      title: 'Without backpressure',
      text:
        'At 2 s the consumer slows to half speed, about 50 items per second. The producers ignore the state of ' +
        'the queue and keep sending at {offered}.',
      scenario: slowdown({ reaction: 'ignore' }),
      speed: 2,
      pauseAt: { probe: 'lost', atLeast: 150 },
      screen: { metrics: ['lost'], chart: 'depth' },
      controls: ['offered'],
      result:
        'The queue filled up and now rejects every item that does not fit. **{lost} items have been lost**, and ' +
        'the losses continue for as long as the consumer is slow.',
      claims: [{ state: 'machine.rejecting' }, { value: 'depth', equals: 'capacity' }],
    },
    {
      key: 'large-queue',
      title: 'A larger queue is not the fix',
      text:
        'Someone raises the capacity from 100 to {capacity}. The producers still send {offered} to a consumer ' +
        'that handles about 50 per second. **Latency** is the time from sending an item until it has been ' +
        'processed.',
      scenario: slowdown({ reaction: 'ignore', capacity: 1000 }),
      speed: 10,
      pauseAt: { at: 60_000 },
      baseline: { title: 'with a capacity of 100', set: { capacity: 100 } },
      screen: { metrics: ['lost', 'p99'], chart: 'depth' },
      prediction: {
        question: 'What has the larger queue changed after one minute?',
        options: [
          {
            label: 'No items are lost',
            claims: [{ value: 'lost', equals: 0 }],
            feedback: 'The queue gains about 30 items per second, so any capacity fills up eventually.',
          },
          {
            label: 'Items are still lost, and latency is higher',
            claims: [
              { value: 'lost', above: 0 },
              { value: 'p99', above: 'against.p99', factor: 2 },
            ],
            feedback: 'The queue fills up later, and then each item waits behind ten times as many others.',
          },
          {
            label: 'The consumer serves more items',
            claims: [{ value: 'served', above: 'against.served' }],
            feedback: 'The consumer was already busy all the time. A queue does not make it faster.',
          },
        ],
      },
      result:
        'The queue filled up anyway and lost {lost} items. **The slowest 1% of items (p99) now take {p99}** ' +
        'instead of {against.p99}. A queue absorbs a short burst, but it cannot fix sustained overload.',
      claims: [
        { value: 'lost', above: 0 },
        { value: 'p99', above: 'against.p99', factor: 5 },
      ],
    },
    {
      key: 'watermarks',
      title: 'Backpressure pauses the producers',
      text:
        '**Backpressure** is a signal that tells producers to slow down. The queue sends it when it is over ' +
        '{high} full, its **high watermark**, and the producers pause. They resume when it drains below {low}, ' +
        'its **low watermark**.',
      scenario: slowdown(),
      from: 1500,
      pauseAt: { part: 'machine.slows', times: 4 },
      baseline: withoutBackpressure,
      screen: { metrics: ['lost'], chart: 'depth' },
      controls: ['high', 'low'],
      result:
        'The producers are paused now. The depth rises and falls around the two watermarks, and **{lost} items ' +
        'were lost** instead of {against.lost}.',
      claims: [
        { state: 'machine.pressuring' },
        { value: 'rate1', equals: 0 },
        { value: 'count.machine.relaxes', atLeast: 3 },
        { value: 'lost', below: 'against.lost', factor: 0.1 },
      ],
    },
    {
      key: 'cost',
      title: 'The cost: producers must wait',
      text:
        'Backpressure has stopped the losses, but the producers now spend part of their time paused. The same ' +
        'slowdown runs again for longer. The Producer rates chart shows each pause.',
      scenario: slowdown(),
      speed: 5,
      pauseAt: { part: 'machine.slows', times: 9 },
      baseline: withoutBackpressure,
      screen: { metrics: ['served', 'lost'], chart: 'rates' },
      prediction: {
        question: 'Compared with no backpressure, how many items does the consumer serve?',
        options: [
          {
            label: 'More, because items are no longer lost',
            claims: [{ value: 'served', above: 'against.served', factor: 1.05 }],
            feedback: 'Losses stop because the producers send less. The consumer is no faster than before.',
          },
          {
            label: 'Fewer, because the producers pause',
            claims: [{ value: 'served', below: 'against.served', factor: 0.95 }],
            feedback: 'The producers resume before the queue is empty, so the consumer always has work.',
          },
          {
            label: 'About the same number',
            claims: [
              { value: 'served', atLeast: 'against.served', factor: 0.95 },
              { value: 'served', atMost: 'against.served', factor: 1.05 },
            ],
            feedback: 'The consumer is busy all the time in both runs, so it sets the throughput.',
          },
        ],
      },
      result:
        'The consumer served {served} items with backpressure and {against.served} without it. **The producers ' +
        'could send only {sent} items instead of {against.sent}.** Backpressure adds no capacity. It moves the ' +
        'waiting to the producers.',
      claims: [{ value: 'sent', below: 'against.sent', factor: 0.8 }],
    },
    {
      key: 'delay',
      title: 'A signal that arrives too late',
      text:
        'The signal takes time to reach the producers, and the queue keeps growing until it does. This **feedback ' +
        'delay** is now {feedbackDelay} instead of 200 ms. The high watermark is still {high}.',
      scenario: slowdown({ feedbackDelay: 2000 }),
      from: 1500,
      pauseAt: { probe: 'lost', atLeast: 20 },
      baseline: { title: 'with a 200 ms delay', set: { feedbackDelay: 200 } },
      screen: { metrics: ['lost'], chart: 'depth' },
      controls: ['feedbackDelay', 'high', 'low'],
      result:
        'The queue filled up before the producers paused, and **{lost} items were lost**. The space above the ' +
        'high watermark, called **headroom**, must hold everything that builds up during the delay.',
      claims: [{ state: 'machine.rejecting' }, { value: 'rate1', above: 0 }, { value: 'against.lost', equals: 0 }],
    },
    {
      key: 'credit',
      title: 'Credit stops a burst at its source',
      text:
        'No signal can stop a burst that has already been sent. With the **Credit-based** strategy, a producer ' +
        'needs permission first: it may have only {prefetch} unprocessed items at a time. At 2 s, a burst of 200 ' +
        'items is generated.',
      scenario: burst(20),
      pauseAt: { at: 2500 },
      speed: 0.5,
      baseline: { title: 'with watermarks', set: { reaction: 'pause' } },
      screen: { metrics: ['lost'], chart: 'depth' },
      controls: ['reaction', 'prefetch'],
      result:
        'The burst waits at the producers, so **no items were lost**. With watermarks, {against.lost} are lost. ' +
        'The queue cannot overflow, because {producers} producers × {prefetch} credits is less than its capacity ' +
        'of {capacity}.',
      claims: [
        { value: 'lost', equals: 0 },
        { value: 'against.lost', atLeast: 50 },
      ],
    },
    {
      key: 'summary',
      title: 'Summary: keep the consumer busy',
      text:
        'Backpressure should prevent overflow without leaving the consumer idle. Here “Credit per producer” is ' +
        'only {prefetch}, and new credit takes {feedbackDelay} to arrive. **Utilization** is the percentage of ' +
        'time that the consumer is busy.',
      scenario: burst(4),
      speed: 2,
      pauseAt: { at: 10_000 },
      baseline: { title: 'with 20 credits each', set: { prefetch: 20 } },
      screen: { metrics: ['served', 'lost'], chart: 'served' },
      controls: ['reaction', 'prefetch'],
      result:
        'Nothing was lost, but **utilization fell from {against.utilisation} to {utilisation}**. Too little ' +
        'credit starves the consumer, and too much overflows the queue. Use watermarks for gradual overload and ' +
        'credit for sudden bursts.',
      claims: [
        { value: 'lost', equals: 0 },
        { value: 'utilisation', below: 'against.utilisation', factor: 0.7 },
      ],
    },
  ],
}
