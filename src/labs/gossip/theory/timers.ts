import { coordinate, exactEstimate, type Theory } from '../../../contract/theory.ts'
import {
  minSuspicionTimeout,
  neededConfirmations,
  retransmitLimit,
  suspicionTimeout,
} from '../../../engines/gossip/swim-config.ts'
import { exp, log } from '../../../sim/exact.ts'

const math = { log, exp }
const log10 = (x: number): number => log(x) / log(10)
const source = 'HashiCorp memberlist, util.go and suspicion.go'
/** Tolerance for floating-point error when rounding a logarithm up. */
const ROUNDING = 1e-9

const retransmits: Theory = {
  key: 'retransmitLimit',
  title: 'Retransmit limit per update',
  law: 'multiplier · ⌈log₁₀(n + 1)⌉',
  source,
  pitfall: 'A single-node cluster still has a limit of 4. An empty cluster has a limit of 0.',
  x: { name: 'n', label: 'Members n', min: 1, max: 10_000, log: true, whole: true },
  y: { label: 'Times sent by each node' },
  curves: [{ multiplier: 4 }],
  expected: (at) => coordinate(at, 'multiplier') * Math.ceil(log10(coordinate(at, 'n') + 1) - ROUNDING),
  measure: (at) => exactEstimate(retransmitLimit(coordinate(at, 'multiplier'), Math.round(coordinate(at, 'n')))),
  replications: 1,
  rows: [
    [9, 4],
    [10, 8],
    [99, 8],
    [100, 12],
    [1000, 16],
  ].map(([n = 0, printed = 0]) => ({ at: { multiplier: 4, n }, printed, absolute: 0 })),
}

const suspicion: Theory = {
  key: 'suspicionTimeout',
  title: 'Minimum suspicion timeout',
  law: 'multiplier · max(1, log₁₀ n) · probe interval',
  source,
  pitfall: 'The timeout is constant for clusters of up to ten members.',
  x: { name: 'n', label: 'Members n', min: 1, max: 10_000, log: true, whole: true },
  y: { label: 'Seconds' },
  curves: [{ multiplier: 4, interval: 1 }],
  expected: (at) => coordinate(at, 'multiplier') * Math.max(1, log10(coordinate(at, 'n'))) * coordinate(at, 'interval'),
  measure(at) {
    const interval = 1000 * coordinate(at, 'interval')
    const n = Math.round(coordinate(at, 'n'))
    return exactEstimate(minSuspicionTimeout(coordinate(at, 'multiplier'), n, interval, math) / 1000)
  },
  replications: 1,
  rows: [3, 30, 100, 1000].map((n) => ({ at: { multiplier: 4, interval: 1, n } })),
}

const lifeguard: Theory = {
  key: 'shrinkingSuspicion',
  title: 'Suspicion timeout by number of confirmations',
  law: 'max(min, max − (max − min) · ln(C + 1) ÷ ln(K + 1)), after C of the K expected confirmations',
  source: 'HashiCorp memberlist, suspicion.go; Dadgar, Phillips, Currey, Lifeguard, 2017',
  pitfall: 'The original suspicion and repeated reports from the same node do not count as confirmations.',
  x: { name: 'C', label: 'Confirmations C', min: 0, max: 3, whole: true },
  y: { label: 'Seconds' },
  curves: [{ min: 5, max: 30, K: 3 }],
  expected(at) {
    const min = coordinate(at, 'min')
    const max = coordinate(at, 'max')
    return Math.max(min, max - ((max - min) * log(coordinate(at, 'C') + 1)) / log(coordinate(at, 'K') + 1))
  },
  measure(at) {
    const K = neededConfirmations(coordinate(at, 'K') + 2, 100, 5)
    const min = 1000 * coordinate(at, 'min')
    const max = 1000 * coordinate(at, 'max')
    return exactEstimate(suspicionTimeout(min, max, K, Math.round(coordinate(at, 'C')), math) / 1000)
  },
  replications: 1,
  rows: [30, 17.5, 10.188, 5].map((printed, C) => ({ at: { min: 5, max: 30, K: 3, C }, printed, absolute: 0.001 })),
}

/** memberlist's limit and timeout formulas. They are deterministic, so the engine must match them exactly. */
export const timerTheory: readonly Theory[] = [retransmits, suspicion, lifeguard]
