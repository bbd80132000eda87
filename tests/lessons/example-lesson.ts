import type { Lesson } from '../../src/contract/lesson-step.ts'
import type { params } from '../tooling/lab-template/params.ts'

/** A valid lesson for the lab that `npm run new-lab` generates. */
export const lesson: Lesson<typeof params> = {
  goal: 'Explain how a concurrency limit contains a slow service, and choose a limit.',
  steps: [
    {
      key: 'parts',
      title: 'A limit on requests in flight',
      text: 'A **bulkhead** allows at most {limit} requests in flight and rejects the rest.',
      scenario: { keepActs: false },
      pauseAt: { at: 6000 },
      screen: { metrics: ['inFlight'] },
      controls: ['rate'],
      result: 'At this load, **{succeeded} requests succeeded** and only {rejected} were rejected.',
      claims: [{ value: 'rejected', below: 'succeeded', factor: 0.25 }],
    },
    {
      key: 'no-limit',
      title: 'Without an effective limit',
      text: 'The limit is raised to {limit}. At 2 s the service becomes five times slower.',
      scenario: { set: { rate: 30, limit: 64 } },
      pauseAt: { at: 8000 },
      screen: { metrics: ['inFlight'], chart: 'concurrency' },
      prediction: {
        question: 'About 6 requests are in flight before the slowdown. How many are after it?',
        options: [
          {
            label: 'About the same',
            claims: [{ value: 'inFlight', below: 12 }],
            feedback: 'Requests arrive at the same rate, but each stays longer.',
          },
          {
            label: 'Several times as many',
            claims: [{ value: 'inFlight', atLeast: 18 }],
            feedback: 'Concurrency is the arrival rate times the service time.',
          },
        ],
      },
      result: '**{inFlight} requests are in flight**, and each holds one of the caller’s threads.',
      claims: [{ value: 'inFlight', atLeast: 18 }],
    },
    {
      key: 'limit',
      title: 'The bulkhead fills',
      text: 'The same slowdown now [fills](machine.fills) a limit of {limit}.',
      scenario: { set: { rate: 30 } },
      pauseAt: { at: 8000 },
      baseline: { title: 'with a limit of 64', set: { limit: 64 } },
      screen: { metrics: ['inFlight'], chart: 'concurrency' },
      controls: ['limit'],
      why: { question: 'Why did it fill?', part: 'machine.fills' },
      result: 'Only **{inFlight} requests are in flight** instead of {against.inFlight}.',
      claims: [{ value: 'inFlight', below: 'against.inFlight', factor: 0.5 }],
    },
    {
      key: 'cost',
      title: 'The cost: rejected bursts',
      text: 'The service is healthy and the load is low, but 10 requests arrive together at 2 s.',
      scenario: { set: { rate: 2 }, keepActs: false, acts: [{ at: 2000, do: 'burst' }] },
      pauseAt: { at: 4000 },
      screen: { metrics: ['rejected'] },
      prediction: {
        question: 'Does the bulkhead reject any of them?',
        options: [
          { label: 'Yes', claims: [{ value: 'rejected', atLeast: 1 }], feedback: 'Only {limit} fit at once.' },
          { label: 'No', claims: [{ value: 'rejected', equals: 0 }], feedback: 'A bulkhead has no queue.' },
        ],
      },
      result: 'It rejected **{rejected} requests** although the service was healthy.',
      claims: [{ value: 'rejected', atLeast: 1 }],
    },
    {
      key: 'overflow',
      title: 'Fill the bulkhead',
      text: 'The service is healthy, and the limit is {limit}.',
      scenario: { set: { rate: 1 }, keepActs: false },
      speed: 2,
      pauseAt: { at: 6000 },
      screen: { metrics: ['rejected'] },
      controls: [{ param: 'rate', min: 1, max: 10 }],
      turn: {
        goal: 'Make the bulkhead reject at least 15 requests.',
        faults: [{ key: 'slow', label: 'Slow the service', acts: [{ at: 1000, do: 'slow' }] }],
        hint: 'Concurrency is the arrival rate times the service time, so raise both.',
        solution: { set: { rate: 10 }, faults: ['slow'] },
        misses: [
          { when: [{ value: 'rejected', equals: 0 }], text: 'Every request found a free slot.', example: {} },
          {
            when: [{ value: 'rejected', below: 15 }],
            text: 'The bulkhead was rarely full, so it rejected only {rejected} requests.',
            example: { set: { rate: 10 } },
          },
        ],
      },
      result: 'The bulkhead rejected **{rejected} requests**.',
      claims: [{ value: 'rejected', atLeast: 15 }],
    },
    {
      key: 'tuning',
      title: 'Choose the limit',
      text: 'A limit of {limit} is too low for {rate} requests, even while the service is healthy.',
      scenario: { set: { rate: 30 }, keepActs: false },
      speed: 2,
      pauseAt: { at: 12_000 },
      screen: { metrics: ['rejectionRate'] },
      controls: ['limit'],
      turn: {
        goal: 'Reject less than 1% of requests with a limit of at most 20.',
        hint: 'Set the limit well above the normal concurrency.',
        solution: { set: { limit: 16 } },
        misses: [
          {
            when: [{ value: 'rejectionRate', atLeast: 0.01 }],
            text: 'Ordinary peaks exceed a limit of {limit}, so {rejectionRate} of requests were rejected.',
            example: {},
          },
          {
            when: [{ value: 'limit', above: 20 }],
            text: 'A slow service could now hold {limit} of the caller’s threads.',
            example: { set: { limit: 64 } },
          },
        ],
      },
      result: 'The bulkhead rejected **{rejectionRate}** of requests with a limit of {limit}.',
      claims: [
        { value: 'rejectionRate', below: 0.01 },
        { value: 'limit', atMost: 20 },
      ],
    },
  ],
}
