import { coordinate, type Estimate, estimateMean, type Theory } from '../../../contract/theory.ts'
import { netflixDefaults } from '../../../engines/backpressure/limit/config.ts'
import { acquirePermit, createConcurrencyLimiter, releasePermit } from '../../../engines/backpressure/limit/limiter.ts'
import type { OverflowPolicy } from '../../../engines/backpressure/queue.ts'
import { erlangB } from '../../../kits/erlang.ts'
import type { Random } from '../../../sim/random.ts'
import { mm1kLossProbability } from './formulas.ts'
import { boundedQueueConfig, createSingleServer, resetServer, runServer } from './single-server.ts'

type Coordinates = Readonly<Record<string, number>>

/** Total arrivals per run, across all batches. */
const ARRIVALS = 200_000

/** Calls per Erlang B run. Rejections are rare and clustered, so the sample must be large. */
const CALLS = 1_500_000

const exponential = (random: Random): number => random.exponential(1)

/** Measures the loss rate of a single server with capacity K, including the item in service. */
function measureLoss(at: Coordinates, replications: number, random: Random): Estimate {
  const load = coordinate(at, 'rho')
  const server = createSingleServer(load, exponential, boundedQueueConfig(Math.round(coordinate(at, 'K')) - 1), random)
  const time = ARRIVALS / load / replications
  runServer(server, time, random)
  return estimateMean(replications, () => {
    resetServer(server)
    runServer(server, time, random)
    return server.losses / server.arrivals
  })
}

const bounded: Theory = {
  key: 'mm1kLoss',
  title: 'Loss rate of a bounded queue',
  law: '(1 − ρ) ρᴷ ÷ (1 − ρᴷ⁺¹), or 1 ÷ (K + 1) at ρ = 1; capacity K includes the item in service',
  source: 'M/M/1/K; the probability of the full state in Erlang’s birth–death process',
  pitfall: 'Above ρ = 1, at least 1 − 1 ÷ ρ of the items are lost at any capacity. A larger buffer mainly adds delay.',
  x: { name: 'rho', label: 'Load ρ', min: 0.2, max: 2 },
  y: { label: 'Loss rate' },
  curves: [{ K: 5 }, { K: 10 }, { K: 20 }],
  expected: (at) => mm1kLossProbability(coordinate(at, 'K'), coordinate(at, 'rho')),
  measure: measureLoss,
  replications: 20,
  rows: (
    [
      [0.8, 5, 0.08882],
      [1, 5, 0.16667],
      [1.2, 5],
      [0.9, 10, 0.05081],
      [1, 10, 0.09091],
      [1.2, 10, 0.19259],
      [0.8, 10],
      [1.2, 20, 0.17037],
    ] as const
  ).map(([rho, K, printed]) => ({ at: { rho, K }, relative: 0.06, ...(printed === undefined ? {} : { printed }) })),
}

/** Measures the rejection rate of a fixed concurrency limit, for exponential call durations with mean 1. */
function measureRejections(at: Coordinates, replications: number, random: Random): Estimate {
  const offered = coordinate(at, 'A')
  const config = { ...netflixDefaults('fixed'), initialLimit: Math.round(coordinate(at, 'c')) }
  const guard = createConcurrencyLimiter(config, 0)
  const batch = (): number => {
    const { requested, rejected } = guard
    while (guard.requested - requested < CALLS / replications) {
      if (random.bernoulli(offered / (offered + guard.inFlight))) acquirePermit(guard, config)
      else releasePermit(guard, config, 1, 'success', 1, 0)
    }
    return (guard.rejected - rejected) / (guard.requested - requested)
  }
  batch()
  return estimateMean(replications, batch)
}

const limit: Theory = {
  key: 'erlangB',
  title: 'Rejection rate of a concurrency limit (Erlang B)',
  law: 'rejected = B(c, A), where B(n) = A B(n − 1) ÷ (n + A B(n − 1)), c is the limit and A the offered load',
  source: 'A. K. Erlang 1917; the traffic tables for 1 % loss',
  pitfall:
    'Only the mean call duration matters, not its distribution. Slower calls raise the offered load at the same rate.',
  x: { name: 'A', label: 'Offered load A: call rate × mean duration', min: 0.5, max: 30 },
  y: { label: 'Rejection rate' },
  curves: [{ c: 5 }, { c: 10 }, { c: 20 }],
  expected: (at) => erlangB(Math.round(coordinate(at, 'c')), coordinate(at, 'A')),
  measure: measureRejections,
  replications: 20,
  rows: (
    [
      [2, 0.153, 0.01],
      [5, 1.361, 0.01],
      [10, 4.461],
      [20, 12.031, 0.01],
      [50, 37.901],
      [10, 10, 0.2146],
      [20, 20],
      [100, 100, 0.0757],
    ] as const
  ).map(([c, A, printed]) => ({ at: { c, A }, relative: 0.06, ...(printed === undefined ? {} : { printed }) })),
}

const policies: readonly OverflowPolicy[] = ['reject', 'dropOldest', 'codel']

/**
 * Measures L ÷ (λW): the integral of items in the system, divided by the total sojourn time of served and dropped
 * items.
 */
function littleRatio(at: Coordinates, replications: number, random: Random): Estimate {
  const policy = policies[Math.round(coordinate(at, 'policy'))] as OverflowPolicy
  const load = coordinate(at, 'rho')
  const server = createSingleServer(load, exponential, boundedQueueConfig(10, policy), random)
  return estimateMean(replications, () => {
    resetServer(server)
    runServer(server, ARRIVALS / 2 / load / replications, random)
    return server.area / (server.sojourns + server.droppedWait)
  })
}

const little: Theory = {
  key: 'little',
  title: 'Little’s law holds for every overflow policy',
  law: 'L = λ W: mean items in the system = accepted arrival rate × mean sojourn time, so L ÷ (λ W) = 1',
  source: 'J. D. C. Little, A Proof for the Queuing Formula L = λW, Operations Research 1961',
  pitfall: 'Both sides must count the same items, including the time that dropped items spent in the queue.',
  x: { name: 'rho', label: 'Load ρ', min: 0.2, max: 2 },
  y: { label: 'L ÷ (λ W)' },
  curves: [{ policy: 0 }, { policy: 1 }, { policy: 2 }],
  expected: () => 1,
  measure: littleRatio,
  replications: 10,
  rows: policies.flatMap((_, policy) =>
    [0.8, 1.5].map((rho) => ({ at: { rho, policy }, printed: 1, absolute: 0.005 })),
  ),
}

/** Loss formulas and Little's law. */
export const lossTheory: readonly Theory[] = [bounded, limit, little]
