import { coordinate, type Estimate, type Theory } from '../../contract/theory.ts'
import { createThrottle, recordAccepted, tryAdmitRequest } from '../../engines/adaptive-throttle.ts'
import { type Breaker, createBreaker } from '../../engines/circuit-breaker/breaker.ts'
import { admitCall, recordCallResult } from '../../engines/circuit-breaker/call.ts'
import { createBreakerConfig } from '../../engines/circuit-breaker/configuration.ts'
import { resetBreaker } from '../../engines/circuit-breaker/manual.ts'
import type { BreakerConfig } from '../../engines/circuit-breaker/policy.ts'
import { type BreakerSettings, neutralBreakerSettings } from '../../engines/circuit-breaker/profile.ts'
import { power } from '../../sim/exact.ts'
import type { Random } from '../../sim/random.ts'

/** Fixed settings for the theory experiments, which exercise only the trip rule. */
const numbers: BreakerSettings = {
  ...neutralBreakerSettings,
  failuresToOpen: 5,
  failureRateToOpen: 0.5,
  windowCalls: 20,
  windowTime: 10_000,
  windowBuckets: 10,
  minimumCalls: 20,
  openWait: 5000,
}

/** Mean and two standard errors of repeated measurements. */
function mean(replications: number, measure: () => number): Estimate {
  let sum = 0
  let squares = 0
  for (let i = 0; i < replications; i += 1) {
    const value = measure()
    sum += value
    squares += value * value
  }
  const value = sum / replications
  const variance = Math.max(0, squares / replications - value * value)
  return { value, error: 2 * Math.sqrt(variance / replications) }
}

/** Sends one call that fails with probability `p`. Returns true if the breaker opened. */
function callOpens(breaker: Breaker, config: BreakerConfig, p: number, random: Random): boolean {
  admitCall(breaker, config, 0)
  recordCallResult(breaker, config, breaker.generation, random.bernoulli(p) ? 'failure' : 'success', 0, 0)
  return breaker.state === 'open.rejecting'
}

const runLength: Theory = {
  key: 'runLength',
  title: 'Calls until consecutive failures open the breaker',
  law: 'mean calls = (p⁻ᵏ − 1) ÷ (1 − p), for independent failures with probability p and k failures in a row',
  source: 'Feller, An Introduction to Probability Theory and Its Applications, vol. 1, XIII.7',
  pitfall: 'The distribution is nearly exponential, so about a third of runs trip in less than 0.4 times the mean.',
  x: { name: 'p', label: 'Failure probability p', min: 0.05, max: 0.95 },
  y: { label: 'Mean calls until it opens', log: true },
  curves: [{ k: 3 }, { k: 5 }],
  expected: (at) => (power(coordinate(at, 'p'), -coordinate(at, 'k')) - 1) / (1 - coordinate(at, 'p')),
  measure(at, replications, random) {
    const p = coordinate(at, 'p')
    const config = createBreakerConfig(
      'setpoint',
      { ...numbers, failuresToOpen: coordinate(at, 'k') },
      { trip: 'consecutive' },
    )
    return mean(replications, () => {
      const breaker = createBreaker(config, 0)
      let calls = 1
      while (!callOpens(breaker, config, p, random)) calls += 1
      return calls
    })
  },
  replications: 1000,
  rows: [
    { at: { p: 0.5, k: 3 }, printed: 14, relative: 0.13 },
    { at: { p: 0.1, k: 3 }, printed: 1110, relative: 0.13 },
    { at: { p: 0.2, k: 5 }, relative: 0.13 },
    { at: { p: 0.5, k: 5 }, printed: 62, relative: 0.13 },
    { at: { p: 0.9, k: 5 }, relative: 0.13 },
  ],
}

/** P(Bin(n, p) ≥ n ÷ 2), summed from the probability of no failure upwards. */
function binomialTail(n: number, p: number): number {
  let term = power(1 - p, n)
  let tail = 0
  for (let k = 0; k <= n; k += 1) {
    if (k >= n / 2) tail += term
    term *= ((n - k) / (k + 1)) * (p / (1 - p))
  }
  return tail
}

const closeTo = { relative: 0.1, absolute: 0.001 }

const fullWindow: Theory = {
  key: 'fullWindow',
  title: 'Probability that a full window opens the breaker',
  law: 'P(Bin(n, p) ≥ n ÷ 2), for n independent calls with failure probability p and a 50% threshold',
  source: 'Binomial distribution; defaults of Hystrix (20 calls, 50 %) and resilience4j (100 calls, 50 %)',
  pitfall: 'A sliding window is re-evaluated on every call, so over time it trips far more often than a single window.',
  x: { name: 'p', label: 'Failure probability p', min: 0.05, max: 0.95 },
  y: { label: 'Probability of opening' },
  curves: [{ n: 10 }, { n: 20 }, { n: 100 }],
  expected: (at) => binomialTail(coordinate(at, 'n'), coordinate(at, 'p')),
  measure(at, replications, random) {
    const n = coordinate(at, 'n')
    const config = createBreakerConfig('setpoint', { ...numbers, windowCalls: n, minimumCalls: n }, { trip: 'rate' })
    const breaker = createBreaker(config, 0)
    return mean(replications, () => {
      resetBreaker(breaker, config, 0)
      let opened = false
      for (let i = 0; i < n && !opened; i += 1) opened = callOpens(breaker, config, coordinate(at, 'p'), random)
      return opened ? 1 : 0
    })
  },
  replications: 20_000,
  rows: [
    { at: { n: 20, p: 0.1 }, printed: 7.151e-6, ...closeTo },
    { at: { n: 20, p: 0.2 }, printed: 0.002595, ...closeTo },
    { at: { n: 20, p: 0.3 }, ...closeTo },
    { at: { n: 20, p: 0.4 }, printed: 0.2447, ...closeTo },
    { at: { n: 20, p: 0.5 }, printed: 0.5881, ...closeTo },
    { at: { n: 10, p: 0.3 }, ...closeTo },
    { at: { n: 100, p: 0.4 }, printed: 0.0271, ...closeTo },
  ],
}

const WINDOW = 120_000
const DEMAND = 200

/**
 * Measures the client-side rejection rate over one window, after 1.5 windows of warm-up. Demand is Poisson, and the
 * backend accepts up to `capacity` calls per second.
 */
function refusedShare(multiplier: number, capacity: number, demand: number, random: Random): number {
  const config = { multiplier, windowTime: WINDOW, windowBuckets: 60 }
  const throttle = createThrottle(config, 0)
  let now = 0
  let credit = 0
  let asked = 0
  let refused = 0
  while (now < 2.5 * WINDOW) {
    const gap = random.exponential(1000 / demand)
    now += gap
    credit = Math.min(capacity, credit + (capacity * gap) / 1000)
    const goes = tryAdmitRequest(throttle, config, now, random.uniform())
    if (now >= 1.5 * WINDOW) {
      asked += 1
      refused += goes ? 0 : 1
    }
    if (goes && credit >= 1) {
      credit -= 1
      recordAccepted(throttle, config, now)
    }
  }
  return refused / asked
}

const throttling: Theory = {
  key: 'throttling',
  title: 'Rejection rate under client-side throttling',
  law: 'max(0, 1 − K · f), when the backend accepts the fraction f of what the client wants to send',
  source: 'Beyer et al., Site Reliability Engineering, chapter 21: Handling Overload',
  pitfall: 'Locally rejected requests must be included in the request count for this formula to hold.',
  x: { name: 'f', label: 'Accepted fraction of demand f', min: 0, max: 1 },
  y: { label: 'Fraction rejected by the client' },
  curves: [{ K: 2 }],
  expected: (at) => Math.max(0, 1 - coordinate(at, 'K') * coordinate(at, 'f')),
  measure: (at, replications, random) =>
    mean(replications, () => refusedShare(coordinate(at, 'K'), coordinate(at, 'f') * DEMAND, DEMAND, random)),
  replications: 5,
  rows: [
    { at: { K: 2, f: 1 }, printed: 0, absolute: 0.01 },
    { at: { K: 2, f: 0.5 }, printed: 0, absolute: 0.01 },
    { at: { K: 2, f: 0.4 }, printed: 0.2, absolute: 0.01 },
    { at: { K: 2, f: 0.25 }, absolute: 0.01 },
    { at: { K: 2, f: 0.1 }, printed: 0.8, absolute: 0.01 },
  ],
}

const forwarded: Theory = {
  key: 'forwarded',
  title: 'Calls that a throttled client still sends',
  law: 'min(demand, K · capacity) per second',
  source: 'Beyer et al., Site Reliability Engineering, chapter 21: Handling Overload',
  pitfall: 'An overloaded backend still has to reject K − 1 calls for each one that it serves.',
  x: { name: 'demand', label: 'Demand per second', min: 10, max: 1000 },
  y: { label: 'Calls sent per second' },
  curves: [{ K: 2, capacity: 100 }],
  expected: (at) => Math.min(coordinate(at, 'demand'), coordinate(at, 'K') * coordinate(at, 'capacity')),
  measure: (at, replications, random) =>
    mean(replications, () => {
      const demand = coordinate(at, 'demand')
      return demand * (1 - refusedShare(coordinate(at, 'K'), coordinate(at, 'capacity'), demand, random))
    }),
  replications: 3,
  rows: [{ at: { K: 2, capacity: 100, demand: 1000 }, relative: 0.05 }],
}

/** Theoretical results that the breaker and client-side throttling are validated against. */
export const breakerTheory: readonly Theory[] = [runLength, fullWindow, throttling, forwarded]
