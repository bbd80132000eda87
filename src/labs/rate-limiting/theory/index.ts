import { sum } from '../../../base/math.ts'
import { coordinate, type Estimate, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import { tryAcquire } from '../../../engines/rate-limit/algorithm.ts'
import { createDecision } from '../../../engines/rate-limit/decision.ts'
import { algorithmOf, type LimiterConfig } from '../../../engines/rate-limit/limiter.ts'
import { erlangB } from '../../../kits/erlang.ts'
import type { Random } from '../../../sim/random.ts'
import { md1kBlocking, poissonOverflow } from './formulas.ts'
import { type TheoryPoint, worstCases } from './worst-cases.ts'

/** Returns the mean and two standard errors of nearly independent measurements. */
function mean(values: readonly number[]): Estimate {
  const value = sum(values) / values.length
  const variance = values.reduce((sum, item) => sum + (item - value) * (item - value), 0) / values.length
  return { value, error: 2 * Math.sqrt(variance / values.length) }
}

/** Minimum and maximum requests per batch. */
const MIN_BATCH = 10_000
const MAX = 200_000

/** Batch size for a window limiter: 500 windows of requests. */
const batchOfWindows = (limit: number): number => Math.max(MIN_BATCH, 500 * limit)

/** Batch size for a bucket: 500 relaxation times, taken as the smaller of depth² and 1 ÷ (1 − √ρ)². */
function batchOfBucket(depth: number, rho: number): number {
  const away = 1 - Math.sqrt(rho)
  const forgets = Math.min(depth * depth, 1 / (away * away))
  return Math.min(MAX, Math.max(MIN_BATCH, Math.round(500 * forgets)))
}

/** Measures the rejection rate under Poisson arrivals using batch means. The first batch is discarded as warm-up. */
function refusedShare(
  config: LimiterConfig,
  rate: number,
  requests: number,
  batches: number,
  random: Random,
): Estimate {
  const algorithm = algorithmOf(config)
  const state = algorithm.create(config, 0)
  const decision = createDecision()
  let now = 0
  const batch = () => {
    let refused = 0
    for (let i = 0; i < requests; i += 1) {
      now += random.exponential(1 / rate)
      tryAcquire(algorithm, config, state, now, 1, decision)
      if (!decision.allowed) refused += 1
    }
    return refused / requests
  }
  batch()
  return mean(Array.from({ length: batches }, batch))
}

/** Test points by N and ρ, with reference values for the fixed window, sliding log and token bucket where available. */
const published: readonly (readonly [N: number, rho: number, figures?: readonly [number, number, number]])[] = [
  [5, 0.5, [0.02478, 0.06973, 0.00218]],
  [5, 0.8, [0.10258, 0.19907, 0.03529]],
  [5, 1, [0.17547, 0.28487, 0.10345]],
  [5, 1.2],
  [5, 2, [0.50429, 0.56395, 0.50025]],
  [10, 0.5, [0.00444, 0.01838, 0]],
  [10, 0.8],
  [10, 1],
  [10, 1.2, [0.21363, 0.30193, 0.17091]],
  [10, 2, [0.50041, 0.53796, 0.5]],
  [20, 0.5],
  [20, 0.8, [0.02296, 0.06441, 0.00005]],
  [20, 1, [0.08884, 0.15889, 0.02521]],
  [20, 1.2, [0.18861, 0.25708, 0.16676]],
  [20, 2],
  [50, 0.8, [0.00455, 0.01869, 0]],
  [50, 1],
  [50, 1.2, [0.17199, 0.21612, 0.16667]],
  [100, 0.8],
  [100, 1, [0.03986, 0.0757, 0.00501]],
  [100, 1.2, [0.16769, 0.19627, 0.16667]],
]

const rows = (column: 0 | 1 | 2): readonly TheoryRow[] =>
  published.map(([N, rho, figures]) => ({
    at: { N, rho },
    relative: 0.04,
    absolute: 0.0008,
    ...(figures && { printed: figures[column] }),
  }))

interface Rejection {
  readonly column: 0 | 1 | 2
  readonly expected: (N: number, rho: number) => number
  readonly config: (N: number) => LimiterConfig
  /** Rate of arrivals at load 1. */
  readonly rate: (N: number) => number
  /** Requests in one batch. */
  readonly requests: (N: number, rho: number) => number
}

/** Limits of N in a window of 1. */
const windows = { rate: (N: number) => N, requests: batchOfWindows }

/** Buckets of depth N that refill at rate 1. */
const buckets = { rate: () => 1, requests: batchOfBucket }

/** Axes, curves and measurement shared by the four rejection rate formulas. */
const rejection = ({ column, expected, config, rate, requests }: Rejection) =>
  ({
    x: { name: 'rho', label: 'Load ρ: offered rate ÷ limit rate', min: 0.1, max: 2 },
    y: { label: 'Rejection rate' },
    curves: [{ N: 5 }, { N: 20 }, { N: 100 }],
    expected: (at: TheoryPoint) => expected(coordinate(at, 'N'), coordinate(at, 'rho')),
    measure(at: TheoryPoint, replications: number, random: Random) {
      const N = coordinate(at, 'N')
      const rho = coordinate(at, 'rho')
      return refusedShare(config(N), rate(N) * rho, requests(N, rho), replications, random)
    },
    replications: 30,
    rows: rows(column),
  }) satisfies Partial<Theory>

const rejections: readonly Theory[] = [
  {
    key: 'fixedWindow',
    title: 'Fixed window rejections follow Poisson overflow',
    law: 'rejection rate = 1 − E min(X, N) ÷ A, where X is Poisson with mean A = ρN requests per window, and N is the limit',
    source: 'Poisson distribution; derived for N requests per window',
    pitfall: 'Unused quota does not carry over to the next window.',
    ...rejection({
      ...windows,
      column: 0,
      expected: (N, rho) => poissonOverflow(N, rho * N),
      config: (N) => ({ kind: 'fixedWindow', limit: N, window: 1, starts: 'clock' }),
    }),
  },
  {
    key: 'slidingLog',
    title: 'A sliding log is an Erlang loss system',
    law: 'rejection rate = Erlang B(N, ρN): N slots, each held for exactly one window',
    source: 'A. K. Erlang 1917; the distribution of the holding time does not matter (insensitivity)',
    pitfall: 'Logging rejected requests breaks this result and can lock out a retrying client forever.',
    ...rejection({
      ...windows,
      column: 1,
      expected: (N, rho) => erlangB(N, rho * N),
      config: (N) => ({ kind: 'slidingLog', limit: N, window: 1, edge: 'halfOpen' }),
    }),
  },
  {
    key: 'tokenBucket',
    title: 'A token bucket is a queue with capacity N',
    law: 'rejection rate = M/D/1/N blocking probability, with service time 1 ÷ rate; N includes the request in service',
    source: 'Markov chain embedded at departures; N is the bucket capacity',
    pitfall: 'This assumes continuous refill. A bucket refilled in discrete steps behaves differently.',
    ...rejection({
      ...buckets,
      column: 2,
      expected: md1kBlocking,
      config: (N) => ({ kind: 'tokenBucket', rate: 1, capacity: N }),
    }),
  },
  {
    key: 'gcra',
    title: 'GCRA is equivalent to a token bucket',
    law: 'rejection rate = M/D/1/N blocking probability, with a burst of N, which is a tolerance of N − 1 intervals',
    source: 'ATM Forum, equivalence of virtual scheduling and leaky bucket',
    pitfall: 'GCRA’s burst parameter excludes the first request, so a burst of N needs the value N − 1.',
    ...rejection({
      ...buckets,
      column: 2,
      expected: md1kBlocking,
      config: (N) => ({ kind: 'gcra', rate: 1, burst: N - 1 }),
    }),
  },
]

/** Theoretical results that the limiters are validated against: rejection rates and worst-case bursts. */
export const limiterTheory: readonly Theory[] = [...rejections, ...worstCases]
