import { coordinate, estimateMean, type Theory } from '../../../contract/theory.ts'
import {
  countHolders,
  createVersionedReplicas,
  type ExchangeMode,
  runAntiEntropyCycle as exchangeCycle,
  updateItem,
} from '../../../engines/gossip/anti-entropy.ts'
import { createRumor, type RumorConfig, receiveRumor, runRumorCycle } from '../../../engines/gossip/rumor.ts'
import { exp, log, power } from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'

const log2 = (x: number): number => log(x) / log(2)

/** Push gossip with no stop rule. */
const endless: RumorConfig = {
  way: 'push',
  fanout: 1,
  response: 'blind',
  interest: 'kept',
  k: 1,
  judged: 'cycleStart',
  counts: 'consecutive',
  moves: 'eachTime',
}

/** Counts the push rounds needed to inform all n nodes. */
function roundsByPush(n: number, random: Random): number {
  const rumor = createRumor(n)
  receiveRumor(rumor, 0, 0)
  while (rumor.informed < n) runRumorCycle(rumor, endless, random)
  return rumor.cycles
}

/** Counts the anti-entropy rounds needed to update all n replicas. */
function roundsByExchange(exchange: ExchangeMode, n: number, random: Random): number {
  const replicas = createVersionedReplicas(n, 1)
  updateItem(replicas, 0, 0)
  while (countHolders(replicas, 0, 1) < n) exchangeCycle(replicas, exchange, random)
  return replicas.cycles
}

const MAX_ROUNDS = 200

/**
 * Estimates the mean rounds to converge from the expected susceptible fraction s. After each round, some node is still
 * uninformed with probability 1 − exp(−n s).
 */
function meanRounds(n: number, missProbability: (s: number) => number): number {
  let s = 1 - 1 / n
  let rounds = 0
  for (let t = 0; t < MAX_ROUNDS; t += 1) {
    rounds += 1 - exp(-n * s)
    s *= missProbability(s)
  }
  return rounds
}

const missedByPush = (n: number, s: number): number => power(1 - 1 / (n - 1), n * (1 - s))
const missedByPull = (n: number, s: number): number => Math.max(0, (n * s - 1) / (n - 1))

const byNodes = { name: 'n', label: 'Nodes n', min: 16, max: 4096, log: true, whole: true } as const
const rounds = { label: 'Rounds to converge' } as const
const nodes = (at: Readonly<Record<string, number>>): number => Math.round(coordinate(at, 'n'))

const push: Theory = {
  key: 'pushRounds',
  title: 'Rounds to converge with push',
  law: 'log₂ n + ln n + about 1.1; the curve is the mean-field estimate',
  source:
    'Frieze and Grimmett 1985; Pittel 1987; Doerr and Künnemann 2014: ' +
    '⌊log₂ n⌋ + ln n − 1.116 ≤ mean ≤ ⌈log₂ n⌉ + ln n + 2.765',
  pitfall: 'The mean is not log₂ n + ln n, but 0.6 (n = 16) to 1.2 rounds more.',
  x: byNodes,
  y: rounds,
  curves: [{}],
  expected: (at) => meanRounds(coordinate(at, 'n'), (s) => missedByPush(coordinate(at, 'n'), s)),
  measure: (at, replications, random) => estimateMean(replications, () => roundsByPush(nodes(at), random)),
  replications: 200,
  rows: [
    { at: { n: 16 }, printed: 7.4138, absolute: 0.4 },
    { at: { n: 32 } },
    { at: { n: 64 }, printed: 11.1581, absolute: 0.4 },
    { at: { n: 128 } },
    { at: { n: 256 }, printed: 14.65, absolute: 0.4 },
    { at: { n: 1000 }, printed: 18.05, absolute: 0.4 },
    { at: { n: 4096 } },
  ],
}

const pull: Theory = {
  key: 'pullRounds',
  title: 'Rounds to converge with pull',
  law: 'log₂ n + O(log log n); the curve is the mean-field estimate',
  source: 'Karp, Schindelhauer, Shenker, Vöcking, Randomized Rumor Spreading, 2000',
  pitfall:
    'Several rounds can pass before any node polls the source, so runs vary by more than a round and lag the curve.',
  x: byNodes,
  y: rounds,
  curves: [{}],
  expected: (at) => meanRounds(coordinate(at, 'n'), (s) => missedByPull(coordinate(at, 'n'), s)),
  measure: (at, replications, random) => estimateMean(replications, () => roundsByExchange('pull', nodes(at), random)),
  replications: 200,
  rows: [
    { at: { n: 64 }, printed: 8.93, absolute: 0.45 },
    { at: { n: 256 } },
    { at: { n: 1000 }, printed: 13.76, absolute: 0.45 },
    { at: { n: 4096 }, printed: 16.12, absolute: 0.45 },
  ],
}

const pushPull: Theory = {
  key: 'pushPullRounds',
  title: 'Rounds to converge with push-pull',
  law: 'log₃ n + log₂ ln n',
  source: 'Karp, Schindelhauer, Shenker, Vöcking 2000: log₃ n + O(log log n) rounds, O(n log log n) messages',
  pitfall: 'The second term is an empirical fit for 64 to 4,096 nodes; the theorem gives only its order of growth.',
  x: byNodes,
  y: rounds,
  curves: [{}],
  expected: (at) => log(coordinate(at, 'n')) / log(3) + log2(log(coordinate(at, 'n'))),
  measure: (at, replications, random) =>
    estimateMean(replications, () => roundsByExchange('pushPull', nodes(at), random)),
  replications: 200,
  rows: [
    { at: { n: 64 }, printed: 5.98, absolute: 0.2 },
    { at: { n: 256 } },
    { at: { n: 1000 }, printed: 9.16, absolute: 0.2 },
    { at: { n: 4096 }, printed: 10.72, absolute: 0.2 },
  ],
}

/** Returns the uninformed fraction after one cycle, starting from a fraction p0 of n replicas. */
function residueAfterOne(exchange: ExchangeMode, n: number, p0: number, random: Random): number {
  const replicas = createVersionedReplicas(n, 1)
  for (let node = Math.round(p0 * n); node < n; node += 1) updateItem(replicas, node, 0)
  exchangeCycle(replicas, exchange, random)
  return 1 - countHolders(replicas, 0, 1) / n
}

function endGame(exchange: 'push' | 'pull'): Theory {
  const pulls = exchange === 'pull'
  return {
    key: pulls ? 'pullEndGame' : 'pushEndGame',
    title: `Anti-entropy near convergence: one cycle of ${exchange}`,
    law: `p' = ${pulls ? 'p²' : 'p · (1 − 1 ÷ n)^(n (1 − p)), about p ÷ e'}, for the uninformed fraction p of n nodes`,
    source: 'Demers et al. 1987, section 1.3',
    pitfall: 'Push and pull perform similarly at first. Pull is much faster only once most nodes are informed.',
    x: { name: 'p0', label: 'Uninformed fraction before the cycle', min: 0.01, max: 0.2, log: true },
    y: { label: 'Uninformed fraction after the cycle', log: true },
    curves: [{ n: 10_000 }],
    expected(at) {
      const p = coordinate(at, 'p0')
      const n = coordinate(at, 'n')
      return pulls ? p * p : p * power(1 - 1 / n, n * (1 - p))
    },
    measure: (at, replications, random) =>
      estimateMean(replications, () => residueAfterOne(exchange, coordinate(at, 'n'), coordinate(at, 'p0'), random)),
    // Pull leaves only 4 of 200 nodes uninformed, so 1,000 runs are needed for a standard error of 1.6%.
    replications: pulls ? 1000 : 50,
    rows: [
      { at: { n: 10_000, p0: 0.1 }, printed: pulls ? 0.01 : 0.04066, relative: 0.06 },
      { at: { n: 10_000, p0: 0.05 } },
      { at: { n: 10_000, p0: 0.02 }, printed: pulls ? 0.0004 : 0.007506, relative: 0.06 },
    ],
  }
}

/** Convergence time, and the behavior of anti-entropy near convergence. */
export const convergenceTheory: readonly Theory[] = [push, pull, pushPull, endGame('pull'), endGame('push')]

/** Serf's logistic estimate of the informed fraction after t rounds with fan-out f. */
const planned = (n: number, f: number, t: number): number => 1 / (1 + (n + 1) * exp((-f / 2) * t))

/** Compares the formula in Serf's convergence simulator with simulated push gossip. */
export const serfConvergenceTheory: Theory = {
  key: 'serfPlanning',
  title: 'Serf’s convergence estimate versus simulation',
  law:
    'informed fraction after t rounds = 1 ÷ (1 + (n + 1) · exp(−f ÷ 2 · t)), ' +
    'for n nodes and fan-out f, with no loss or failures',
  source: 'HashiCorp Serf, convergence simulator',
  pitfall:
    'The formula is conservative because it halves the contact rate and starts from n + 1. Simulated points ' +
    'lie above the curve.',
  x: { name: 't', label: 'Rounds t', min: 0, max: 10, whole: true },
  y: { label: 'Informed fraction' },
  curves: [
    { n: 30, f: 3 },
    { n: 1000, f: 3 },
  ],
  expected: (at) => planned(coordinate(at, 'n'), coordinate(at, 'f'), coordinate(at, 't')),
  measure(at, replications, random) {
    const n = coordinate(at, 'n')
    const config = { ...endless, fanout: coordinate(at, 'f') }
    return estimateMean(replications, () => {
      const rumor = createRumor(n)
      receiveRumor(rumor, 0, 0)
      while (rumor.cycles < Math.round(coordinate(at, 't'))) runRumorCycle(rumor, config, random)
      return rumor.informed / n
    })
  },
  replications: 200,
  rows: [{ at: { n: 30, f: 3, t: 2 } }, { at: { n: 30, f: 3, t: 4 } }, { at: { n: 30, f: 3, t: 6 } }],
}
