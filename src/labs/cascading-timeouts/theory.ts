import type { Millis } from '../../base/units.ts'
import { defaults } from '../../contract/param.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { power } from '../../sim/exact.ts'
import type { Random } from '../../sim/random.ts'
import { Simulation } from '../../sim/simulation.ts'
import { maxUsefulQueueDepth } from './charts.ts'
import { partRegistry } from './diagrams/parts.ts'
import { model } from './model/index.ts'
import { type ChainParams, params } from './params/index.ts'

const defaultParams = defaults(params)

const run = (set: Partial<ChainParams>, random: Random) =>
  new Simulation({
    model,
    params: { ...defaultParams, ...set },
    seed: random.below(1_000_000),
    parts: partRegistry.names.length,
  })

/** Runs the model until `time` and returns its request state. */
function after(time: Millis, set: Partial<ChainParams>, random: Random) {
  const simulation = run(set, random)
  simulation.advance({ time, event: Infinity })
  return simulation.world.requests
}

const amplification = defineTheory({
  key: 'amplification',
  title: 'Retry amplification across layers',
  law: 'calls = (1 + retries)ⁿ for n retrying services, while the last service fails',
  source: 'Google, Site Reliability Engineering, ch. 22: 3 layers with 4 attempts make 64',
  pitfall: 'Attempts multiply across layers, even though three retries look harmless in each service.',
  x: { name: 'services', label: 'Services that retry', min: 1, max: 5, whole: true },
  y: { label: 'Calls at C per request', log: true },
  curves: [{ retries: 1 }, { retries: 2 }, { retries: 3 }],
  expected: ({ retries, services }) => power(1 + retries, services),
  once({ retries, services: callers }, random) {
    const failing = run(
      { depth: callers + 1, retryAttempts: retries, retryBackoff: 1, errorShare: 1, ownWork: 0, arrivalRate: 20 },
      random,
    )
    failing.plan([{ at: 5000, set: { arrivalRate: 0 } }])
    failing.advance({ time: 60_000, event: Infinity })
    const { served, services } = failing.world.requests
    return services.reached.at(-1)! / served.offered
  },
  replications: 2,
  rows: [
    { at: { services: 3, retries: 3 }, printed: 64, absolute: 0 },
    { at: { services: 5, retries: 2 }, printed: 243, absolute: 0 },
    { at: { services: 5, retries: 1 }, absolute: 0 },
  ],
})

const attempts = defineTheory({
  key: 'attempts',
  title: 'Extra load from retries',
  law: 'calls per request = 1 + p + p² + … + pʳ, for error rate p and r retries',
  source: 'Geometric series; Google, Site Reliability Engineering, ch. 21',
  pitfall: 'Retries cost almost nothing at low error rates, which hides their cost during an outage.',
  x: { name: 'p', label: 'Error rate', min: 0.01, max: 0.99 },
  y: { label: 'Calls at C per request' },
  curves: [{ retries: 1 }, { retries: 3 }],
  expected({ p, retries }) {
    let sum = 0
    for (let n = 0; n <= retries; n += 1) sum += power(p, n)
    return sum
  },
  once({ p, retries }, random) {
    const errors = { errorShare: p, retryAttempts: retries, retryBackoff: 1 }
    const plenty = { depth: 2, arrivalRate: 500, serviceTime: 1, workers: 20 }
    const { served, services } = after(20_000, { ...errors, ...plenty }, random)
    return services.reached.at(-1)! / served.offered
  },
  replications: 3,
  rows: [
    { at: { p: 0.5, retries: 3 }, printed: 1.875, relative: 0.02 },
    { at: { p: 0.1, retries: 2 }, printed: 1.11, relative: 0.02 },
    { at: { p: 0.3, retries: 3 }, relative: 0.02 },
  ],
})

const chain = defineTheory({
  key: 'chain',
  title: 'Success rate of a service chain',
  law: 'success rate = (1 − (1 − p)ᵃ)ⁿ, for n services with success probability p and a attempts each',
  source: 'Product rule for services that fail independently of each other',
  pitfall: 'A chain of 30 services that are each 99% reliable succeeds only 74% of the time.',
  x: { name: 'services', label: 'Services downstream of A', min: 1, max: 30, whole: true },
  y: { label: 'Success rate' },
  curves: [
    { p: 0.99, retries: 0 },
    { p: 0.9, retries: 0 },
    { p: 0.9, retries: 1 },
  ],
  expected: ({ p, retries, services }) => power(1 - power(1 - p, 1 + retries), services),
  once({ p, retries, services }, random) {
    const errors = { errorShare: 1 - p, errorsAt: 'called', ownWork: 0, serviceTime: 1 } as const
    const again = { retryAttempts: retries, retriesAt: 'nearest', retryBackoff: 1 } as const
    const plenty = { depth: services + 1, wider: 1, workers: 200, arrivalRate: 500 }
    const { succeeded, failed } = after(10_000, { ...errors, ...again, ...plenty }, random).served
    return succeeded / (succeeded + failed)
  },
  replications: 2,
  rows: [
    { at: { p: 0.99, services: 10, retries: 0 }, printed: 0.9044, absolute: 0.015 },
    { at: { p: 0.99, services: 30, retries: 0 }, printed: 0.7397, absolute: 0.015 },
    { at: { p: 0.99, services: 30, retries: 1 }, printed: 0.997, absolute: 0.015 },
    { at: { p: 0.9, services: 10, retries: 2 }, absolute: 0.015 },
  ],
})

/** Measures the seconds from the end of a 10 s outage until 95% of requests succeed. */
function recovery(rate: number, retries: number, random: Random): number {
  const storm = run(
    {
      depth: 2,
      workers: 3,
      holdsWorker: false,
      serviceTime: 10,
      callTimeout: 1000,
      arrivalRate: rate,
      retryAttempts: retries,
      retryBackoff: 1,
    },
    random,
  )
  storm.plan([
    { at: 3000, set: { service: 'stopped' } },
    { at: 13_000, set: { service: 'running' } },
  ])
  for (let time: Millis = 14_000; time < 400_000; time += 1000) {
    storm.advance({ time, event: Infinity })
    if (storm.world.stats.recovery > 0) return storm.world.stats.recovery / 1000
  }
  return 400
}

const CAPACITY = 300

const metastable = defineTheory({
  key: 'metastable',
  title: 'Duration of a retry storm',
  law: 'recovery = (10 λ(1 + r) − λ r − C) ÷ (C − λ(1 + r)) after a stop of 10 s; never when λ(1 + r) ≥ C = 300/s',
  source: 'Bronson, Aghayev, Charapko, Zhu, Metastable Failures in Distributed Systems, HotOS 2021',
  pitfall: 'This assumes that C processes abandoned calls. Near the capacity limit, recovery takes minutes.',
  x: { name: 'rate', label: 'Requests per second, λ', min: 20, max: 140 },
  y: { label: 'Recovery time, s' },
  curves: [{ retries: 1 }, { retries: 0 }],
  expected({ rate, retries }) {
    const load = rate * (1 + retries)
    return load < CAPACITY ? Math.max(0, (10 * load - rate * retries - CAPACITY) / (CAPACITY - load)) : NaN
  },
  once: ({ rate, retries }, random) => recovery(rate, retries, random),
  replications: 3,
  rows: [
    { at: { rate: 100, retries: 1 }, printed: 16, relative: 0.2, absolute: 6 },
    { at: { rate: 120, retries: 1 }, relative: 0.2, absolute: 6 },
    { at: { rate: 140, retries: 1 }, printed: 118, relative: 0.2, absolute: 6 },
    { at: { rate: 280, retries: 0 }, printed: 125, relative: 0.2, absolute: 6 },
  ],
})

const budget = defineTheory({
  key: 'budget',
  title: 'The load that a retry budget allows',
  law: 'calls per second = λ(1 + b) + m while all calls fail, for a budget of b = 20% plus m = 10 retries per second',
  source: 'Derived from Finagle’s RetryBudget',
  pitfall:
    'A storm ends only if this load is below capacity. ' +
    'For 300 calls per second, that means under 242 requests per second.',
  x: { name: 'rate', label: 'Requests per second, λ', min: 20, max: 300 },
  y: { label: 'Calls per second at C' },
  curves: [{ retries: 3 }],
  expected: ({ rate }) => rate * 1.2 + 10,
  once({ rate, retries }, random) {
    const failing = { depth: 2, holdsWorker: false, errorShare: 1, arrivalRate: rate, retryAttempts: retries }
    return after(30_000, { ...failing, budget: 'finagle' }, random).services.reached.at(-1)! / 30
  },
  replications: 2,
  rows: [242, 100].map((rate) => ({ at: { rate, retries: 3 }, relative: 0.03 })),
})

const line = defineTheory({
  key: 'line',
  title: 'Maximum useful queue depth',
  law: 'depth = workers × (timeout − service time) ÷ service time',
  source: 'Little’s law: the last queued call starts after depth × service time ÷ workers',
  pitfall: 'A longer queue does not help, because the extra calls start too late to meet their deadline.',
  x: { name: 'timeout', label: 'Timeout in seconds', min: 4.5, max: 12 },
  y: { label: 'Queued calls that finish in time' },
  curves: [{ workers: 10 }, { workers: 20 }],
  expected: ({ timeout, workers }) => maxUsefulQueueDepth({ ...defaultParams, callTimeout: timeout * 1000, workers }),
  once({ timeout, workers }, random) {
    const served = run({ arrivalRate: 0, workers, wider: 10, callTimeout: timeout * 1000 }, random)
    // Stagger the workers so that they become free at even intervals, as in steady state.
    const gap = defaultParams.serviceTime / workers
    served.plan([
      ...Array.from({ length: workers }, (_, n) => ({ at: n * gap, event: { type: 'burst', users: 1 } as const })),
      { at: defaultParams.serviceTime - 1, event: { type: 'burst', users: 200 } },
    ])
    served.advance({ time: 60_000, event: Infinity })
    return served.world.requests.served.succeeded - workers
  },
  rows: [
    { at: { timeout: 5, workers: 10 }, relative: 0, absolute: 1 },
    { at: { timeout: 8, workers: 10 }, relative: 0, absolute: 1 },
    { at: { timeout: 6, workers: 20 }, relative: 0, absolute: 1 },
  ],
})

/** Theoretical results that the simulation must reproduce. */
export const theory: readonly Theory[] = [amplification, attempts, chain, metastable, budget, line]
