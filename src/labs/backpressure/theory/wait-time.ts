import { coordinate, type Estimate, estimateMean, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import { log } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'
import { pollaczekWait } from './formulas.ts'
import {
  boundedQueueConfig,
  createSingleServer,
  resetServer,
  runServer,
  type SingleServer,
  UNBOUNDED_CAPACITY,
} from './single-server.ts'

type Coordinates = Readonly<Record<string, number>>

/** Minimum batch duration in mean service times. */
const MIN_BATCH_TIME = 10_000

/** Returns a batch duration of 40 relaxation times, where the relaxation time is 1 ÷ (1 − √ρ)² service times. */
function batchTime(load: number): number {
  const offset = 1 - Math.sqrt(load)
  return Math.max(MIN_BATCH_TIME, 40 / (offset * offset))
}

const exponential = (random: Random): number => random.exponential(1)
const constant = (): number => 1

/** Estimates a statistic by batch means over one lossless run, after a warm-up batch. */
function batches(
  load: number,
  service: (random: Random) => number,
  replications: number,
  random: Random,
  read: (server: SingleServer) => number,
): Estimate {
  const server = createSingleServer(load, service, boundedQueueConfig(UNBOUNDED_CAPACITY), random)
  const time = batchTime(load)
  runServer(server, time, random)
  return estimateMean(replications, () => {
    resetServer(server)
    runServer(server, time, random)
    return read(server)
  })
}

const x = { name: 'rho', label: 'Load ρ: arrival rate ÷ service rate', min: 0.05, max: 0.95 }
const pitfall =
  'The mean converges slowly, with relative error √(2 (1 + ρ) ÷ (ρ (1 − ρ)² t)). Reaching 1% at ρ = 0.9 takes ' +
  '4.2 million service times.'

/** Builds a row per load, with an optional published figure. Tolerances grow with the load, as sampling error does. */
const rowsOf = (figures: readonly (number | undefined)[]): readonly TheoryRow[] =>
  ([0.5, 0.7, 0.8, 0.9, 0.95] as const).map((rho, i) => {
    const printed = figures[i]
    const relative = [0.038, 0.06, 0.076, 0.14, 0.3][i] as number
    return { at: { rho }, relative, ...(printed === undefined ? {} : { printed }) }
  })

const inside: Theory = {
  key: 'mm1Length',
  title: 'Items in the system versus load (M/M/1)',
  law: 'L = ρ ÷ (1 − ρ), queue and service together, for independent arrivals and exponential service',
  source: 'Erlang 1909; any text on queueing: M/M/1',
  pitfall,
  x,
  y: { label: 'Mean items in the system' },
  curves: [{}],
  expected: (at) => coordinate(at, 'rho') / (1 - coordinate(at, 'rho')),
  measure: (at, replications, random) =>
    batches(coordinate(at, 'rho'), exponential, replications, random, ({ area, time }) => area / time),
  replications: 20,
  rows: rowsOf([1, undefined, 4, 9]),
}

const sojourn: Theory = {
  key: 'mm1Stay',
  title: 'Mean latency versus load (M/M/1)',
  law: 'W = 1 ÷ (1 − ρ) service times, wait and service together',
  source: 'M/M/1; with L = ρ ÷ (1 − ρ) it is Little’s law',
  pitfall,
  x,
  y: { label: 'Mean latency in service times' },
  curves: [{}],
  expected: (at) => 1 / (1 - coordinate(at, 'rho')),
  measure: (at, replications, random) =>
    batches(
      coordinate(at, 'rho'),
      exponential,
      replications,
      random,
      ({ sojourns, completed }) => sojourns / completed,
    ),
  replications: 20,
  rows: rowsOf([2, undefined, 5, 10]),
}

/** Measures the p99 sojourn time in each batch. */
function percentiles(at: Coordinates, replications: number, random: Random): Estimate {
  const server = createSingleServer(coordinate(at, 'rho'), exponential, boundedQueueConfig(UNBOUNDED_CAPACITY), random)
  const time = 2 * batchTime(coordinate(at, 'rho'))
  runServer(server, time, random)
  return estimateMean(replications, () => {
    const sojourns: number[] = []
    runServer(server, time, random, (time) => sojourns.push(time))
    const sorted = Float64Array.from(sojourns).sort()
    return sorted[Math.ceil(0.99 * sorted.length) - 1] as number
  })
}

const tail: Theory = {
  key: 'mm1Tail',
  title: 'Tail latency versus load (M/M/1)',
  law: 'p99 = ln 100 ÷ (1 − ρ), because latency is exponentially distributed',
  source: 'M/M/1: P(T > t) = e^(−(1 − ρ) t)',
  pitfall: 'Halving the spare capacity doubles every percentile, not just the mean.',
  x,
  y: { label: 'p99 latency in service times' },
  curves: [{}],
  expected: (at) => log(100) / (1 - coordinate(at, 'rho')),
  measure: percentiles,
  replications: 40,
  rows: rowsOf([9.21, undefined, 23.03, 46.05]),
}

const steady: Theory = {
  key: 'md1Wait',
  title: 'Constant service time halves the wait',
  law: 'Wq = ρ ÷ (2 (1 − ρ)) service times in the queue',
  source: 'M/D/1: Pollaczek 1930, Khinchine 1932, with c² = 0',
  pitfall: 'Random arrivals alone still cause queueing.',
  x,
  y: { label: 'Mean wait in service times' },
  curves: [{}],
  expected: (at) => pollaczekWait(coordinate(at, 'rho'), 0),
  measure: (at, replications, random) =>
    batches(coordinate(at, 'rho'), constant, replications, random, ({ waits, started }) => waits / started),
  replications: 20,
  rows: rowsOf([0.5, undefined, 2, 4.5]),
}

/**
 * Returns a service time sampler with mean 1 and the given squared coefficient of variation. Uses a shifted
 * exponential below 1, and a 20/80 mixture of two exponentials otherwise.
 */
export function serviceTimeSampler(variation: number): (random: Random) => number {
  if (variation < 1) {
    const deviation = Math.sqrt(variation)
    return (random) => 1 - deviation + random.exponential(deviation)
  }
  const offset = Math.sqrt(2 * (variation - 1))
  return (random) => random.exponential(random.bernoulli(0.2) ? 1 + offset : 1 - offset / 4)
}

const variation: Theory = {
  key: 'mg1Wait',
  title: 'Wait time grows with service time variance',
  law: 'Wq = ρ (1 + c²) ÷ (2 (1 − ρ)), with utilization ρ and c² the squared coefficient of variation',
  source: 'Pollaczek 1930, Khinchine 1932',
  pitfall: 'A few very slow items delay all the others, even when the mean service time is unchanged.',
  x: { name: 'c2', label: 'Squared coefficient of variation c²', min: 0, max: 5 },
  y: { label: 'Mean wait in service times' },
  curves: [{ rho: 0.8 }, { rho: 0.5 }],
  expected: (at) => pollaczekWait(coordinate(at, 'rho'), coordinate(at, 'c2')),
  measure: (at, replications, random) =>
    batches(
      coordinate(at, 'rho'),
      serviceTimeSampler(coordinate(at, 'c2')),
      replications,
      random,
      ({ waits, started }) => waits / started,
    ),
  replications: 20,
  rows: [
    { at: { rho: 0.8, c2: 0 }, printed: 2, relative: 0.08 },
    { at: { rho: 0.8, c2: 1 }, printed: 4, relative: 0.08 },
    { at: { rho: 0.8, c2: 2.125 }, relative: 0.1 },
  ],
}

/** Theoretical results on unbounded single-server queues. */
export const waitTimeTheory: readonly Theory[] = [inside, sojourn, tail, steady, variation]
