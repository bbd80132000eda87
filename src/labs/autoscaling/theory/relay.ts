import { coordinate, exactEstimate, type Theory, type TheoryRow } from '../../../contract/theory.ts'
import { thresholdProposal } from '../../../engines/autoscaling/threshold.ts'

type At = Readonly<Record<string, number>>

/** Simulation steps per delay period. */
const STEPS_PER_DELAY = 1000
const CYCLES = 4

/** Amplitude and mean period of the limit cycle for thresholds at ±h. */
interface Cycle {
  readonly amplitude: number
  readonly period: number
}

/**
 * Simulates thresholds on a metric that moves at `rate`, falling after a scale-up and rising after a scale-down. Each
 * decision takes effect after `delay`. The first cycle is discarded.
 */
function cycleOf(rate: number, delay: number, bound: number): Cycle {
  const config = { upper: bound, lower: -bound, up: 1, down: 1 }
  const step = delay / STEPS_PER_DELAY
  /** Pending decisions, indexed by the step in which they take effect. */
  const decided = new Int8Array(STEPS_PER_DELAY)
  let metric = 0
  let slope = 1
  let wanted = 1
  let amplitude = 0
  let crossings = 0
  let first = NaN
  let last = NaN
  for (let at = 0; crossings <= CYCLES; at += 1) {
    const slot = at % STEPS_PER_DELAY
    if (at >= STEPS_PER_DELAY) slope = decided[slot] as number
    const { direction } = thresholdProposal(config, { cpu: metric, memory: 0, rps: 0 }, 1)
    if (direction !== 'hold') wanted = direction === 'up' ? -1 : 1
    decided[slot] = wanted
    const before = metric
    metric += slope * rate * step
    if (crossings > 0) amplitude = Math.max(amplitude, Math.abs(metric))
    if (before < 0 && metric >= 0) {
      if (crossings === 0) first = at
      last = at
      crossings += 1
    }
  }
  return { amplitude, period: ((last - first) * step) / (crossings - 1) }
}

const measured = (at: At): Cycle => cycleOf(coordinate(at, 'r'), coordinate(at, 'd'), coordinate(at, 'h'))

const rows = (read: (printed: readonly [number, number]) => number): readonly TheoryRow[] =>
  (
    [
      [1, 2, 1, [3, 12]],
      [2, 1, 0.5, [2.5, 5]],
      [1, 5, 0],
    ] as const
  ).map(([r, d, h, printed]) => ({ at: { r, d, h }, relative: 0.01, ...(printed && { printed: read(printed) }) }))

const shared = {
  source: 'Relay with delay; derived for a metric that climbs and falls at one rate',
  x: { name: 'd', label: 'Delay d until an action takes effect', min: 0.5, max: 10 },
  curves: [
    { r: 1, h: 1 },
    { r: 1, h: 0 },
  ],
  replications: 1,
} as const

const amplitude: Theory = {
  key: 'relayAmplitude',
  title: 'Oscillation amplitude with thresholds',
  law: 'amplitude = h + r · d, for thresholds at ±h and a metric that moves at rate r',
  pitfall: 'A wider band increases the amplitude. Shorten the delay to reduce the overshoot.',
  ...shared,
  y: { label: 'Amplitude' },
  expected: (at) => coordinate(at, 'h') + coordinate(at, 'r') * coordinate(at, 'd'),
  measure: (at) => exactEstimate(measured(at).amplitude),
  rows: rows(([first]) => first),
}

const period: Theory = {
  key: 'relayPeriod',
  title: 'Oscillation period with thresholds',
  law: 'period = 4 (d + h ÷ r), for thresholds at ±h and a metric that moves at rate r',
  pitfall: 'A wider band makes scaling less frequent, but does not reduce the amplitude.',
  ...shared,
  y: { label: 'Period' },
  expected: (at) => 4 * (coordinate(at, 'd') + coordinate(at, 'h') / coordinate(at, 'r')),
  measure: (at) => exactEstimate(measured(at).period),
  rows: rows(([, second]) => second),
}

/** Theoretical results for the limit cycle of a threshold controller with delay. */
export const relayTheory: readonly Theory[] = [amplitude, period]
