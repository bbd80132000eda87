import { coordinate, exactEstimate, type Theory, type TheoryRow } from '../../contract/theory.ts'
import { type ControllerConfig, computeCorrection, createController } from '../../engines/control/controller.ts'

type At = Readonly<Record<string, number>>

const delayOf = (at: At): number => Math.round(coordinate(at, 'd'))

/** Steps per run: enough to locate the stability limit to within 0.1% of the gain. */
const STEPS = 20_000
const HALVINGS = 30
/** A deviation this large means that the loop has diverged. */
const HUGE = 1e100

/** A purely proportional controller. */
const config: ControllerConfig = {
  rule: 'share',
  gain: 1,
  integralTime: Infinity,
  derivativeTime: 0,
  antiWindup: false,
  step: 0,
  band: 0,
  goesOn: false,
}

/**
 * Runs a controller on measurements `delay` steps old, starting from a deviation of 1, until the callback returns
 * false.
 */
function loop(gain: number, delay: number, steps: number, onStep: (deviation: number, step: number) => boolean): void {
  const history = new Float64Array(delay + 1).fill(1)
  const state = createController()
  const rule = { ...config, gain }
  let current = 1
  for (let step = 0; step < steps; step += 1) {
    const at = step % (delay + 1)
    history[at] = current
    // The oldest entry in the ring buffer is the value from `delay` steps ago.
    current += computeCorrection(state, rule, -(history[(at + 1) % (delay + 1)] as number))
    if (!onStep(current, step)) return
  }
}

/** Bisects [low, high] for the gain at which the predicate becomes true. */
export function bisectGain(low: number, high: number, predicate: (gain: number) => boolean): number {
  let below = low
  let above = high
  for (let i = 0; i < HALVINGS; i += 1) {
    const middle = (below + above) / 2
    if (predicate(middle)) above = middle
    else below = middle
  }
  return (below + above) / 2
}

/** Whether the loop diverges, or oscillates more in the last tenth of a run than in the middle. */
function isUnstable(gain: number, delay: number): boolean {
  let middle = 0
  let last = 0
  let size = 0
  loop(gain, delay, STEPS, (deviation, step) => {
    size = Math.abs(deviation)
    if (step >= STEPS * 0.5 && step < STEPS * 0.6) middle = Math.max(middle, size)
    if (step >= STEPS * 0.9) last = Math.max(last, size)
    return size < HUGE
  })
  return size >= HUGE || last > middle
}

/** Measures the gain above which the loop is unstable. */
const criticalGain = (delay: number): number => bisectGain(0.01, 2.5, (gain) => isUnstable(gain, delay))

/** Whether the deviation ever changes sign. */
function overshoots(gain: number, delay: number): boolean {
  let below = false
  loop(gain, delay, STEPS, (deviation) => {
    below = deviation < 0
    return !below && deviation > 1e-300
  })
  return below
}

/** Mean oscillation period at the critical gain, in steps, measured between upward zero crossings. */
function measurePeriod(delay: number): number {
  let first = NaN
  let last = NaN
  let crossings = 0
  let before = 1
  loop(criticalGain(delay), delay, STEPS, (deviation, step) => {
    if (before < 0 && deviation >= 0) {
      // Interpolate the zero crossing between the two steps.
      const at = step - deviation / (deviation - before)
      if (crossings === 0) first = at
      last = at
      crossings += 1
    }
    before = deviation
    return true
  })
  return (last - first) / (crossings - 1)
}

const PI = Math.PI

/** Taylor series for sin(x) up to π/2. Unlike Math.sin, it gives identical results in every browser. */
function sine(x: number): number {
  let term = x
  let sum = x
  for (let n = 1; Math.abs(term) > 1e-18; n += 1) {
    term *= (-x * x) / (2 * n * (2 * n + 1))
    sum += term
  }
  return sum
}

/** Stability limit on the gain of a proportional controller with a delay of `d` evaluations. */
export const gainLimit = (d: number): number => 2 * sine(PI / (2 * (2 * d + 1)))

/** Stability limit with a moving average of `w` readings, which adds (w − 1) ÷ 2 to the delay and some damping. */
export function averagedGainLimit(d: number, w: number): number {
  const angle = PI / (2 * (2 * d + w))
  return (2 * w * sine(angle) * sine(angle)) / sine(w * angle)
}

/** Maximum gain without overshoot: d^d ÷ (d + 1)^(d + 1), or 1 at d = 0. */
export function maxGainWithoutOvershoot(d: number): number {
  let value = 1 / (d + 1)
  for (let i = 0; i < d; i += 1) value *= d / (d + 1)
  return value
}

type Column = 0 | 1 | 2 | 3

/** Reference values by delay: critical gain, its period, maximum gain without overshoot, Ziegler–Nichols PID gain. */
const published: readonly (readonly [d: number, figures?: readonly [number, number, number, number]])[] = [
  [0, [2, 2, 1, 1.2]],
  [1, [1, 6, 0.25, 0.6]],
  [2, [0.618034, 10, 0.14815, 0.3708]],
  [3],
  [4, [0.347296, 18, 0.08192, 0.2084]],
  [5],
  [8, [0.184537, 34, 0.0433, 0.1107]],
]

const rows = (column: Column, relative: number): readonly TheoryRow[] =>
  published.map(([d, figures]) => ({ at: { d }, relative, ...(figures && { printed: figures[column] }) }))

const shared = {
  x: { name: 'd', label: 'Metric delay d, in evaluations', min: 0, max: 8, whole: true },
  curves: [{}],
  replications: 1,
} as const

const stabilityLimit: Theory = {
  key: 'criticalGain',
  title: 'Stability limit for gain and delay',
  law: 'stable while k < 2 sin(π ÷ (2 (2d + 1))), for gain k and a metric delay of d evaluations',
  source: 'Levin, May, Theoretical Population Biology 9, 1976',
  pitfall:
    'd excludes the current evaluation, so d = 0 gives the familiar k < 2. A ratio-based autoscaler such as ' +
    'the HPA has k = 1 and reaches the stability limit with metrics just one evaluation old.',
  ...shared,
  y: { label: 'Critical gain k' },
  expected: (at) => gainLimit(delayOf(at)),
  measure: (at) => exactEstimate(criticalGain(delayOf(at))),
  rows: rows(0, 0.003),
}

const period: Theory = {
  key: 'periodAtLimit',
  title: 'Oscillation period at the stability limit',
  law: 'period = 2 (2d + 1) evaluations',
  source: 'Levin, May 1976',
  pitfall: 'Flapping with a period of a few evaluations suggests metric lag rather than changing load.',
  ...shared,
  y: { label: 'Period, in evaluations' },
  expected: (at) => 2 * (2 * delayOf(at) + 1),
  measure: (at) => exactEstimate(measurePeriod(delayOf(at))),
  rows: rows(1, 0.02),
}

const overshootLimit: Theory = {
  key: 'calmGain',
  title: 'Maximum gain without overshoot',
  law: 'no overshoot while k ≤ dᵈ ÷ (d + 1)ᵈ⁺¹',
  source: 'Double root of λᵈ⁺¹ = λᵈ − k; in continuous time k τ ≤ 1 ÷ e',
  pitfall:
    'A stable loop can still overshoot. ' +
    'Between this gain and the critical gain, every change causes a damped oscillation.',
  ...shared,
  y: { label: 'Gain k' },
  expected: (at) => maxGainWithoutOvershoot(delayOf(at)),
  measure: (at) => exactEstimate(bisectGain(0.01, 1.5, (gain) => overshoots(gain, delayOf(at)))),
  rows: rows(2, 0.003),
}

const tuned: Theory = {
  key: 'zieglerNichols',
  title: 'Ziegler–Nichols tuning',
  law: 'PID gain = 0.6 · critical gain (0.5 for P, 0.45 for PI)',
  source: 'Ziegler, Nichols, Transactions of the ASME 64, 1942',
  pitfall:
    'This tuning targets quarter-amplitude decay, which is too aggressive for instances that take minutes to start.',
  ...shared,
  y: { label: 'PID gain' },
  expected: (at) => 0.6 * gainLimit(delayOf(at)),
  measure: (at) => exactEstimate(0.6 * criticalGain(delayOf(at))),
  rows: rows(3, 0.003),
}

/** Theoretical results for a proportional controller with delayed metrics. */
export const delayTheory: readonly Theory[] = [stabilityLimit, period, overshootLimit, tuned]
