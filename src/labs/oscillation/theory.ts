import { defineTheory, type Theory } from '../../contract/theory.ts'
import { averagedGainLimit, bisectGain, delayTheory } from '../../kits/control/delay-theory.ts'
import { CONTROL_PERIOD, recentHistoryRows } from '../../kits/control/loop.ts'
import { createTrialRunner } from '../../kits/trial.ts'
import type { Random } from '../../sim/random.ts'
import { partRegistry } from './diagrams/parts.ts'
import { model } from './model/index.ts'
import { type LoopParams, params } from './params.ts'

const trial = createTrialRunner(params, model, partRegistry)

/** Shortfall at each evaluation during the second minute of a run with a load step from 1,000/s. */
function missing(set: Partial<LoopParams>, random: Random, load = 1200): readonly number[] {
  const run = trial(120_000, { noise: 0, ...set }, random, [{ at: 2000, set: { load } }])
  const { history } = run.world.loop
  return recentHistoryRows(run.world.loop, 120).map((at) => history.needed[at]! - history.ready[at]!)
}

const thermostat = defineTheory({
  key: 'thermostat',
  title: 'Oscillation amplitude of a thermostat',
  law: 'amplitude = r (d + 1 + ⌊h ÷ r⌋) for steps of r, thresholds at ±h and a delay of d evaluations',
  source: 'Relay with delay, counted in whole evaluations',
  pitfall: 'A wider band increases the amplitude. It helps only if the controller stops adjusting inside the band.',
  x: { name: 'd', label: 'Delay d, in evaluations', min: 0, max: 12, whole: true },
  y: { label: 'Amplitude, in instances' },
  curves: [
    { r: 2, h: 4 },
    { r: 2, h: 10 },
  ],
  expected: ({ d, h, r }) => r * (d + 1 + Math.floor(h / r)),
  once: ({ d, h, r }, random) =>
    Math.max(...missing({ rule: 'thresholds', goesOn: true, step: r, band: h, delay: d * CONTROL_PERIOD }, random)),
  rows: [
    { at: { d: 4, r: 2, h: 4 }, printed: 14, absolute: 0 },
    { at: { d: 4, r: 2, h: 10 }, printed: 20, absolute: 0 },
    { at: { d: 0, r: 5, h: 5 }, absolute: 0 },
  ],
})

const resting = defineTheory({
  key: 'resting',
  title: 'Oscillation amplitude with a dead band',
  law:
    'amplitude = 0 if 2 ⌊h ÷ r⌋ ≥ d, else r (d − ⌊h ÷ r⌋), for steps of r, ' +
    'thresholds at ±h and a delay of d evaluations',
  source: 'Relay with dead zone and delay, counted in whole evaluations',
  pitfall:
    'The dead band must cover all adjustments made during one delay. ' +
    'Exact without noise, if demand changes by whole steps.',
  x: { name: 'd', label: 'Delay d, in evaluations', min: 0, max: 12, whole: true },
  y: { label: 'Amplitude, in instances' },
  curves: [
    { r: 2, h: 4 },
    { r: 5, h: 5 },
  ],
  expected: ({ d, h, r }) => (2 * Math.floor(h / r) >= d ? 0 : r * (d - Math.floor(h / r))),
  once({ d, h, r }, random) {
    const errors = missing({ rule: 'thresholds', step: r, band: h, delay: d * CONTROL_PERIOD }, random)
    return (Math.max(...errors) - Math.min(...errors)) / 2
  },
  rows: [
    { at: { d: 4, r: 2, h: 4 }, printed: 0, absolute: 0 },
    { at: { d: 5, r: 2, h: 4 }, printed: 6, absolute: 0 },
    { at: { d: 12, r: 5, h: 5 }, printed: 55, absolute: 0 },
  ],
})

/** Whether the oscillation after a tiny load step is still growing or has grown a hundredfold. */
function grows(set: Partial<LoopParams>, random: Random): boolean {
  const sizes = missing(set, random, 1001).map(Math.abs)
  const half = sizes.length / 2
  return Math.max(...sizes.slice(half)) > Math.min(10, Math.max(...sizes.slice(0, half)))
}

const averaging = defineTheory({
  key: 'averaging',
  title: 'Averaging lowers the critical gain',
  law:
    'stable while k < 2w sin²(a) ÷ sin(wa), with a = π ÷ (2 (2d + w)), ' +
    'for gain k, a delay of d evaluations and a mean of w readings',
  source: 'Nyquist criterion: a moving average adds (w − 1) ÷ 2 evaluations to the delay d',
  pitfall: 'Averaging reduces noise, but worsens oscillation that is caused by delay.',
  x: { name: 'w', label: 'Readings averaged, w', min: 1, max: 12, whole: true },
  y: { label: 'Critical gain k' },
  curves: [{ d: 2 }, { d: 4 }],
  expected: ({ d, w }) => averagedGainLimit(d, w),
  once: ({ d, w }, random) =>
    bisectGain(0.02, 1, (gain) => grows({ gain, cure: 'averages', averaged: w, delay: d * CONTROL_PERIOD }, random)),
  rows: [
    { at: { d: 4, w: 3 }, printed: 0.293, relative: 0.01 },
    { at: { d: 4, w: 5 }, printed: 0.256, relative: 0.01 },
    { at: { d: 4, w: 9 }, printed: 0.207, relative: 0.01 },
  ],
})

const loss = defineTheory({
  key: 'loss',
  title: 'Steady-state error under constant failures',
  law: 'error = instances lost per evaluation ÷ gain',
  source: 'Final value theorem: a proportional controller needs a non-zero error to keep replacing instances',
  pitfall: 'Only an integral term (PI or PID) removes this error.',
  x: { name: 'gain', label: 'Gain', min: 0.05, max: 0.3 },
  y: { label: 'Steady-state error, in instances' },
  curves: [{ lost: 1 }, { lost: 2 }],
  expected: ({ gain, lost }) => (lost * CONTROL_PERIOD) / 1000 / gain,
  once: ({ gain, lost }, random) => missing({ gain, lost }, random).at(-1)!,
  rows: [
    { at: { gain: 0.1, lost: 1 }, printed: 5, relative: 0.03 },
    { at: { gain: 0.2, lost: 2 }, printed: 5, relative: 0.03 },
  ],
})

/** Theoretical results for delay, averaging, thresholds and steady-state error. */
export const theory: readonly Theory[] = [...delayTheory, averaging, resting, thermostat, loss]
