import { sum } from '../../../base/math.ts'
import { exp } from '../../../sim/exact.ts'

/** Rejection rate of a fixed window under Poisson arrivals with `mean` per window: 1 − E min(X, limit) ÷ mean. */
export function poissonOverflow(limit: number, mean: number): number {
  let probability = exp(-mean)
  let below = 0
  let passed = 0
  for (let n = 0; n < limit; n += 1) {
    passed += n * probability
    below += probability
    probability *= mean / (n + 1)
  }
  return 1 - (passed + limit * (1 - below)) / mean
}

/**
 * Blocking probability of an M/D/1/K queue, where `slots` includes the request in service. Solves the Markov chain
 * embedded at departures by level crossing, which keeps every term positive.
 */
export function md1kBlocking(slots: number, load: number): number {
  const arrivals = [exp(-load)]
  for (let n = 1; n <= slots; n += 1) arrivals.push(((arrivals[n - 1] ?? 0) * load) / n)
  const none = arrivals[0] ?? 0
  const more = upperTails(arrivals)
  const left = [1]
  for (let level = 0; level + 1 < slots; level += 1) {
    let up = more[level] ?? 0
    for (let from = 1; from <= level; from += 1) up += (left[from] ?? 0) * (more[level - from + 1] ?? 0)
    left.push(up / none)
  }
  const empty = 1 / sum(left)
  return 1 - 1 / (empty + load)
}

/** Returns P(X > n) for each n. */
function upperTails(probabilities: readonly number[]): number[] {
  let below = 0
  return probabilities.map((probability) => {
    below += probability
    return Math.max(0, 1 - below)
  })
}
