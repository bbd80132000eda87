import { coordinate, type Estimate, estimateMean, type Theory } from '../../../contract/theory.ts'
import type { Random } from '../../../sim/random.ts'
import { erlangC, erlangWait, halfinWhitt } from './formulas.ts'
import { createPool, type Pool, serveRequests } from './pool.ts'

const BATCH = 60_000
/** Batch length in relaxation times. One relaxation time is 4 ÷ β² service times, with β = (1 − ρ) √c. */
const RELAXATION_TIMES = 16

/** Requests per batch. Pools closer to saturation need longer batches. */
function batchOf(servers: number, load: number): number {
  const beta = (servers - load) / Math.sqrt(servers)
  return Math.max(BATCH, Math.round(((4 * RELAXATION_TIMES) / (beta * beta)) * load))
}

/** Measures batch means over one long run, after discarding four warm-up batches. */
function batches(
  servers: number,
  load: number,
  replications: number,
  random: Random,
  read: (pool: Pool) => number,
): Estimate {
  const pool = createPool(servers, load, random)
  const requests = batchOf(servers, load)
  serveRequests(pool, 4 * requests, random)
  return estimateMean(replications, () => {
    serveRequests(pool, requests, random)
    return read(pool)
  })
}

const waited = ({ waited: count, begun }: Pool): number => count / begun
const meanWait = ({ waits, begun }: Pool): number => waits / begun

/** Reference values for the probability of waiting and the mean wait, where available. */
const published: readonly (readonly [c: number, rho: number, figures?: readonly [number, number]])[] = [
  [2, 0.8, [0.7111, 1.778]],
  [5, 0.8],
  [10, 0.8, [0.4092, 0.2046]],
  [10, 0.9, [0.6687, 0.6687]],
  [20, 0.9],
  [50, 0.9, [0.3639, 0.07277]],
  [100, 0.95],
]

const x = { name: 'c', label: 'Instances c', min: 1, max: 100, log: true, whole: true } as const
const source = 'A. K. Erlang 1917: M/M/c'

const waiting: Theory = {
  key: 'erlangC',
  title: 'Probability of queueing (Erlang C)',
  law: 'P(wait) = B ÷ (1 − ρ + ρB), where B is the Erlang B blocking probability for c instances at utilization ρ',
  source,
  pitfall:
    'At equal utilization, two instances queue far more than fifty. ' +
    'A safe utilization target depends on the pool size.',
  x,
  y: { label: 'Probability of waiting' },
  curves: [{ rho: 0.8 }, { rho: 0.9 }],
  expected: (at) => erlangC(coordinate(at, 'c'), coordinate(at, 'rho')),
  measure(at, replications, random) {
    const c = coordinate(at, 'c')
    return batches(c, c * coordinate(at, 'rho'), replications, random, waited)
  },
  replications: 30,
  rows: published.map(([c, rho, figures]) => ({
    at: { c, rho },
    absolute: 0.015,
    ...(figures && { printed: figures[0] }),
  })),
}

const pooled: Theory = {
  key: 'pooledWait',
  title: 'A shared queue reduces waiting',
  law: 'Wq = P(wait) ÷ (c (1 − ρ)) service times at utilization ρ, versus ρ ÷ (1 − ρ) with separate queues',
  source,
  pitfall:
    'This requires idle instances to pull from one queue. ' +
    'With random load balancing, the wait is that of a single instance.',
  x,
  y: { label: 'Mean wait in service times', log: true },
  curves: [{ rho: 0.8 }, { rho: 0.9 }],
  expected: (at) => erlangWait(coordinate(at, 'c'), coordinate(at, 'rho')),
  measure(at, replications, random) {
    const c = coordinate(at, 'c')
    return batches(c, c * coordinate(at, 'rho'), replications, random, meanWait)
  },
  replications: 60,
  rows: published.map(([c, rho, figures]) => ({
    at: { c, rho },
    relative: 0.1,
    ...(figures && { printed: figures[1] }),
  })),
}

const staffing: Theory = {
  key: 'staffing',
  title: 'How many instances a load needs',
  law: 'P(wait) of c instances under load R: Erlang C at ρ = R ÷ c',
  source,
  pitfall:
    'Headroom has diminishing returns. At a load of 100, 52% of requests wait with 105 instances and 24% with 110.',
  x: { name: 'c', label: 'Instances c', min: 102, max: 130, whole: true },
  y: { label: 'Probability of waiting' },
  curves: [{ R: 100 }],
  expected: (at) => erlangC(coordinate(at, 'c'), coordinate(at, 'R') / coordinate(at, 'c')),
  measure: (at, replications, random) =>
    batches(coordinate(at, 'c'), coordinate(at, 'R'), replications, random, waited),
  replications: 60,
  rows: [
    { at: { R: 100, c: 105 }, printed: 0.5157, absolute: 0.02 },
    { at: { R: 100, c: 110 }, printed: 0.237, absolute: 0.02 },
    { at: { R: 100, c: 120 }, absolute: 0.02 },
  ],
}

/** Square-root staffing level R + β√R, rounded to the nearest integer. */
const staffed = (R: number, beta: number): number => Math.round(R + beta * Math.sqrt(R))

const squareRoot: Theory = {
  key: 'squareRootStaffing',
  title: 'Square-root staffing',
  law: 'R + β√R instances for load R: P(wait) → 1 ÷ (1 + β Φ(β) ÷ φ(β)), the same for every large R',
  source: 'Halfin, Whitt, Operations Research 29, 1981',
  pitfall:
    'The result is asymptotic: at R = 100 and β = 1 the exact probability is 0.2370, not 0.2234. Near β = 0, ' +
    'the relaxation time (4 ÷ β² service times) is too long for a simulation to converge.',
  x: { name: 'beta', label: 'Spare capacity β, in √R instances', min: 0.5, max: 2.5 },
  y: { label: 'Probability of waiting' },
  curves: [{ R: 400 }, { R: 100 }],
  expected: (at) => halfinWhitt(coordinate(at, 'beta')),
  measure(at, replications, random) {
    const R = coordinate(at, 'R')
    return batches(staffed(R, coordinate(at, 'beta')), R, replications, random, waited)
  },
  replications: 60,
  rows: [
    { at: { R: 400, beta: 0.5 }, printed: 0.5045, absolute: 0.03 },
    { at: { R: 400, beta: 1 }, printed: 0.2234, absolute: 0.025 },
    { at: { R: 400, beta: 1.5 }, absolute: 0.02 },
    { at: { R: 400, beta: 2 }, printed: 0.0269, absolute: 0.01 },
  ],
}

/** Queueing results that relate pool size to waiting time. */
export const staffingTheory: readonly Theory[] = [waiting, pooled, staffing, squareRoot]
