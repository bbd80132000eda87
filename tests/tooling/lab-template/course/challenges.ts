import type { Challenge } from '../../../../src/contract/challenge.ts'
import type { params } from '../params.ts'

/** Tuning exercises. Each must fail with the defaults and pass with its solution. */
export const challenges: readonly Challenge<typeof params>[] = [
  {
    key: 'sizing',
    title: 'Size the limit',
    text: 'Reject at most 5% of requests.',
    fixed: { rate: 40, serviceTime: 200 },
    acts: [],
    seeds: [1, 2, 3],
    until: 30_000,
    goals: [{ probe: 'rejectionRate', atMost: 0.05 }],
    hint: 'Mean concurrency is the request rate times the service time.',
    explanation: 'The limit leaves room for random peaks above the mean concurrency.',
    solution: { limit: 16 },
  },
  {
    key: 'burst',
    title: 'Absorb a burst',
    text: 'Handle a burst without rejecting a request.',
    fixed: { rate: 2, serviceTime: 200 },
    acts: [{ at: 1000, do: 'burst' }],
    seeds: [1, 2, 3],
    until: 5000,
    goals: [{ probe: 'rejected', atMost: 0 }],
    hint: 'The limit must cover the burst and the normal traffic.',
    explanation: 'The whole burst fits beside the requests that are already in progress.',
    solution: { limit: 16 },
  },
]
