import type { Millis } from '../../base/units.ts'
import { defaults } from '../../contract/param.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import { exp, log } from '../../sim/exact.ts'
import type { Random } from '../../sim/random.ts'
import { Simulation } from '../../sim/simulation.ts'
import { partRegistry } from './diagrams/parts.ts'
import { model } from './model/index.ts'
import type { HerdEvent } from './model/world.ts'
import { type HerdParams, params } from './params.ts'

/**
 * Simulates until `until` or the first refill. By default each client reads once per second, and the database has
 * spare cores.
 */
function simulate(set: Partial<HerdParams>, random: Random, until?: Millis, event?: HerdEvent) {
  const values = { ...defaults(params), clients: 1000, readEvery: 1000, ttl: 100, cores: 1000, ...set }
  const run = new Simulation({ model, params: values, seed: random.below(1_000_000), parts: partRegistry.names.length })
  if (event) run.plan([{ at: values.ttl, event }])
  run.observer = { onPart: (part) => !until && part === partRegistry.parts.read.stores && run.stop() }
  run.advance({ time: until ?? 60_000, event: Infinity })
  return run.world
}

const xfetch = { early: 'chance', recomputeTime: 100, ttl: 2500 } as const
const XFETCH = 'Derived from the rule of Vattani, Chierichetti and Lowenstein, VLDB 2015'

/** Theoretical results that the simulation must reproduce. λ is reads per second, and δ is the recompute time. */
export const theory: readonly Theory[] = [
  defineTheory({
    key: 'cliff',
    title: 'A stampede delays the first result',
    law: 'first value after t₀ · e^(δ ÷ t₀ − 1 + 1.5 ÷ cores), where t₀ = cores ÷ λ < δ and λ = 1,000 reads a second',
    source: 'Processor sharing: at time t a query runs at cores ÷ λt of its speed. Poisson arrivals add 1.5 ÷ cores',
    pitfall: 'The growth is exponential. A query that gets a little slower can turn a blip into an outage.',
    x: { name: 'work', label: 'Recompute time δ in ms', min: 100, max: 250 },
    y: { label: 'Milliseconds until the first value', log: true },
    curves: [{ cores: 50 }, { cores: 100 }],
    expected: ({ cores, work }) => cores * exp(work / cores - 1 + 1.5 / cores),
    once: ({ cores, work }, random) => simulate({ cores, recomputeTime: work }, random).cache.cost[0]!,
    replications: 1000,
    rows: [100, 150, 200].map((work) => ({ at: { cores: 50, work }, relative: 0.03 })),
  }),
  defineTheory({
    key: 'processes',
    title: 'Singleflight across many processes',
    law: 'queries = 1 + (M − 1)(1 − e^(−λδ ÷ M)) at δ = 200 ms; for large M it is 1 + λδ, as without protection',
    source: 'Poisson thinning: each other process is read during δ with probability 1 − e^(−λδ ÷ M)',
    pitfall: 'The more servers share the reads, the less singleflight helps.',
    x: { name: 'servers', label: 'Servers M', min: 1, max: 2000, log: true, whole: true },
    y: { label: 'Queries per expiry' },
    curves: [{ rate: 1000 }, { rate: 200 }],
    expected: ({ rate, servers }) => 1 + (servers - 1) * (1 - exp((-rate * 0.2) / servers)),
    once: ({ rate, servers }, random) => simulate({ scope: 'process', servers, clients: rate }, random).stats.queries,
    replications: 40,
    rows: [200, 20, 2000].map((servers) => ({ at: { rate: 1000, servers }, relative: 0.04 })),
  }),
  defineTheory({
    key: 'xfetch',
    title: 'XFetch: queries per refresh',
    law: 'queries = e^(1 ÷ β), whatever the traffic',
    source: XFETCH,
    pitfall: 'XFetch needs traffic: with probability e^(−λβδ), no reader refreshes before expiry.',
    x: { name: 'beta', label: 'Early refresh factor β', min: 0.7, max: 2 },
    y: { label: 'Queries per refresh' },
    curves: [{ rate: 150 }, { rate: 300 }],
    expected: ({ beta }) => exp(1 / beta),
    once: ({ beta, rate }, random) => simulate({ ...xfetch, beta, clients: rate }, random).stats.queries,
    replications: 1000,
    rows: [1, 2].map((beta) => ({ at: { beta, rate: 150 }, relative: 0.08 })),
  }),
  defineTheory({
    key: 'lead',
    title: 'XFetch: how early it refreshes',
    law: 'lead = βδ (ln(λβδ) + 0.577), for the early refresh factor β and a recomputation of δ = 100 ms',
    source: XFETCH,
    pitfall: 'Values are replaced before their TTL ends, and hotter keys are replaced earlier.',
    x: { name: 'rate', label: 'Reads per second, λ', min: 100, max: 1000, log: true },
    y: { label: 'Milliseconds before the expiry' },
    curves: [{ beta: 1 }, { beta: 2 }],
    expected: ({ beta, rate }) => beta * 100 * (log(rate * beta * 0.1) + 0.5772),
    once: ({ beta, rate }, random) => xfetch.ttl - simulate({ ...xfetch, beta, clients: rate }, random).trace.herd.from,
    replications: 200,
    rows: [300, 1000].map((rate) => ({ at: { beta: 1, rate }, relative: 0.08 })),
  }),
  defineTheory({
    key: 'missed',
    title: 'XFetch: probability of no early refresh',
    law:
      'no refresh begins before the expiry with probability e^(−λβδ), ' +
      'for the early refresh factor β and a recomputation of δ = 100 ms',
    source: XFETCH,
    pitfall: 'A key that is seldom read expires as if there were no XFetch.',
    x: { name: 'rate', label: 'Reads per second, λ', min: 1, max: 50, log: true },
    y: { label: 'Fraction of values not refreshed early' },
    curves: [{ beta: 1 }, { beta: 2 }],
    expected: ({ beta, rate }) => exp(-rate * beta * 0.1),
    once: ({ beta, rate }, random) =>
      Number(simulate({ ...xfetch, beta, clients: rate }, random).trace.herd.from >= xfetch.ttl),
    replications: 1000,
    rows: [5, 20].map((rate) => ({ at: { beta: 1, rate }, absolute: 0.05 })),
  }),
  defineTheory({
    key: 'hits',
    title: 'Hit ratio of a TTL',
    law: 'hits = λT ÷ (1 + λT) for a TTL of T seconds, when recomputing takes no time',
    source: 'Renewal argument: each miss is followed by λT hits',
    pitfall: 'A high hit ratio does not prevent a stampede, because the misses can all arrive together.',
    x: { name: 'rate', label: 'Reads per second, λ', min: 0.1, max: 20, log: true },
    y: { label: 'Hit ratio' },
    curves: [{ ttl: 1 }, { ttl: 5 }],
    expected: ({ rate, ttl }) => (rate * ttl) / (1 + rate * ttl),
    once({ rate, ttl }, random) {
      const { reads } = simulate({ clients: rate, ttl: ttl * 1000, recomputeTime: 0.01 }, random, 5_000_000 / rate)
      return reads.fresh / reads.all
    },
    replications: 4,
    rows: [1, 9].map((rate) => ({ at: { rate, ttl: 1 }, relative: 0.02 })),
  }),
  defineTheory({
    key: 'crowd',
    title: 'Queue depth in a flash crowd',
    law: 'peak depth = max(0, N − µW) for N uncached reads within W, at µ = 200 queries per second',
    source: 'Fluid queue model; randomness adds about √N',
    pitfall: 'Spreading the reads shortens the queue, but serving them all still takes at least N ÷ µ.',
    x: { name: 'within', label: 'Spread W in seconds', min: 0, max: 10 },
    y: { label: 'Peak concurrent queries' },
    curves: [{ clients: 1000 }, { clients: 2000 }],
    expected: ({ clients, within }) => Math.max(0, clients - 200 * within),
    once({ clients, within }, random) {
      // Every query ends with an error, so nothing is ever cached.
      const set = { clients, readEvery: Infinity, errorShare: 1, cores: 1, recomputeTime: 5 }
      const crowd = { type: 'crowd', arrived: 0, spread: within * 1000 } as const
      return simulate({ ...set, databaseKind: 'workers' }, random, 11_000, crowd).stats.peakConcurrency
    },
    replications: 4,
    rows: [2, 0, 8].map((within) => ({ at: { clients: 1000, within }, absolute: 30 })),
  }),
]
