import { defineChallenges } from '../../../contract/declare.ts'
import type { params } from '../params/index.ts'

export const challenges = defineChallenges<typeof params>([
  {
    key: 'burst',
    title: 'Absorb a burst of 300 at 95% load',
    text:
      'The queue holds 200 items and the load is 95%. A burst of 300 items arrives at 5 s. Lose none, and keep ' +
      'consumer utilization at 85% or more over 30 s.',
    fixed: { offered: 95, capacity: 200, bounded: true, consumers: 1, serviceTime: 10, disobedient: 0 },
    acts: [{ at: 5000, do: 'burst', with: { items: 300 } }],
    until: 30_000,
    goals: [
      { probe: 'lost', atMost: 0 },
      { probe: 'utilisation', atLeast: 0.85 },
    ],
    controls: ['reaction', 'high', 'prefetch'],
    screen: { chart: 'depth' },
    explain(missed, { reaction }) {
      if (missed === 'lost' && reaction === 'credit')
        return (
          'With {prefetch} credits each, the producers together may send more ' +
          'than the 200 items that the queue holds.'
        )
      if (missed === 'lost')
        return 'All 300 items were sent before a signal could slow the producers, and the queue holds only 200.'
      return 'The producers were held back while the queue was empty, so the consumer sat idle.'
    },
    hint:
      'A signal cannot stop a burst that has already been sent. Choose a “Producer strategy” that makes ' +
      'the burst wait at the producers. ' +
      'Give them enough credit to keep the consumer busy, but no more than the queue holds.',
    solution: { reaction: 'credit', prefetch: 32 },
    explanation:
      'A producer needs a credit before it sends, so the burst waits at its source. All credits together fit in ' +
      'the queue, and are enough to keep the consumer busy.',
  },
  {
    key: 'fair',
    title: 'Share throughput fairly among unequal producers',
    text:
      'Four producers offer four times the consumer’s capacity, and the fastest sends four times as much as ' +
      'the slowest. Reach a fairness index of 0.98 over the last 10 s, where 1 means equal shares, with at least ' +
      '85% consumer utilization.',
    background:
      'With the **producer strategy** AIMD (additive increase, multiplicative decrease), a producer raises its ' +
      'rate in equal steps, and multiplies it by the **decrease factor** at each signal.',
    fixed: { offered: 400, rateSpread: 4, producers: 4, consumers: 1, serviceTime: 10, feedbackDelay: 200 },
    until: 60_000,
    goals: [
      { probe: 'fairness', atLeast: 0.98 },
      { probe: 'utilisation', atLeast: 0.85 },
    ],
    controls: ['reaction', 'increase', 'decrease', 'prefetch'],
    screen: { chart: 'rates' },
    explain(missed, { reaction }) {
      if (missed === 'fairness' && reaction === 'aimd')
        return (
          'The rates have not converged. Only a decrease narrows the gap between producers, and each one multiplies ' +
          'it by {decrease}.'
        )
      if (missed === 'fairness')
        return (
          'With this strategy, a producer that offers more also gets more of the consumer’s time. Nothing moves the ' +
          'shares towards each other.'
        )
      return (
        'The shares are fair, but the producers were held back while the queue was empty, ' +
        'so the consumer sat idle.'
      )
    },
    hint:
      'Pausing and resuming preserves each producer’s share. Additive increase with multiplicative decrease ' +
      'makes the rates converge (Chiu and Jain, 1989).',
    solution: { reaction: 'aimd', decrease: 0.7 },
    explanation:
      'Each decrease takes most from the fastest producer, and each increase gives all the same, so the rates ' +
      'converge. A mild decrease keeps the consumer busy.',
  },
  {
    key: 'overload',
    title: 'p99 under 200 ms at 120% load',
    text:
      'Producers ignore backpressure and send 120 items per second to a consumer that handles 100. Keep p99 ' +
      'latency within 200 ms and consumer utilization at 93% or more.',
    background: 'A queue that has reached its **capacity** can drop items, which is called load shedding.',
    fixed: { offered: 120, reaction: 'ignore', consumers: 1, serviceTime: 10, serviceDistribution: 'exponential' },
    until: 40_000,
    goals: [
      { probe: 'p99', atMost: 200 },
      { probe: 'utilisation', atLeast: 0.93 },
    ],
    controls: ['capacity', 'overflow'],
    screen: { chart: 'sojourn' },
    explain(missed, { overflow }) {
      if (missed === 'p99' && overflow === 'block')
        return 'Blocking sheds nothing. The excess items wait outside the queue instead, for longer and longer.'
      if (missed === 'p99')
        return (
          'Overload keeps filling the queue, which holds up to {param.capacity} items. Each item ahead adds 10 ms ' +
          'on average, and sometimes much more.'
        )
      return 'With a capacity of {param.capacity}, the queue ran empty between arrivals, so the consumer sat idle.'
    },
    hint:
      'The excess load must be shed, and a longer queue only adds delay. ' +
      'How deep can the queue be if each item adds 10 ms?',
    solution: { capacity: 8 },
    explanation:
      'Under lasting overload a queue stays nearly full, so its capacity sets the latency. Eight items bridge ' +
      'the gaps between arrivals, and the excess is shed.',
  },
])
