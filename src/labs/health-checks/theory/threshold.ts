import { coordinate, estimateMean, type Theory } from '../../../contract/theory.ts'
import { type CheckConfig, checkDefaults, createCheck } from '../../../engines/health/check.ts'
import { completeRun, tickCheck, timeOutRun } from '../../../engines/health/check-run.ts'
import { power } from '../../../sim/exact.ts'

type At = Readonly<Record<string, number>>

const SECOND = 1000

/** Builds a check with period T and timeout tau (both in seconds) and failure threshold k. */
const configAt = (at: At): CheckConfig => ({
  ...checkDefaults,
  interval: SECOND * coordinate(at, 'T'),
  timeout: SECOND * coordinate(at, 'tau'),
  fall: Math.round(coordinate(at, 'k')),
  initial: 'pass',
})

/**
 * Measures the seconds from a crash until the check fails. The crash occurs a fraction `phase` of a period after a
 * successful probe.
 */
function secondsToDetect(config: CheckConfig, phase: number): number {
  const check = createCheck(0, config, 0)
  const crash = phase * config.interval
  completeRun(check, config, tickCheck(check, config, 0), true, 0)
  for (;;) {
    const now = check.due
    const run = tickCheck(check, config, now)
    if (now < crash) completeRun(check, config, run, true, now)
    else timeOutRun(check, config, run, now + config.timeout)
    if (check.verdict === 'fail') return (now + config.timeout - crash) / SECOND
  }
}

const source = 'Renewal argument; defaults of Kubernetes probes (period 10 s, threshold 3, timeout 1 s)'

const detection: Theory = {
  key: 'detection',
  title: 'Time to detect a crash',
  law: 'mean = (k − ½) · T + τ, with failure threshold k, period T, timeout τ and a uniformly random crash time',
  source,
  pitfall: 'Each increment of the failure threshold adds a full period. A shorter timeout saves little.',
  x: { name: 'k', label: 'Failure threshold k', min: 1, max: 8, whole: true },
  y: { label: 'Mean detection time, s' },
  curves: [
    { T: 10, tau: 1 },
    { T: 2, tau: 0.5 },
  ],
  expected: (at) => (coordinate(at, 'k') - 0.5) * coordinate(at, 'T') + coordinate(at, 'tau'),
  measure(at, replications, random) {
    const config = configAt(at)
    return estimateMean(replications, () => secondsToDetect(config, random.uniform()))
  },
  replications: 400,
  rows: [
    { at: { T: 10, k: 3, tau: 1 }, printed: 26, absolute: 0.6 },
    { at: { T: 2, k: 2, tau: 0.5 }, absolute: 0.12 },
  ],
}

const detectionRange: Theory = {
  key: 'detectionRange',
  title: 'Time to detect a crash, by crash timing',
  law:
    '(k − phase) · T + τ, with failure threshold k, period T, timeout τ and the crash time as the phase: ' +
    'from k · T + τ right after a probe down to (k − 1) · T + τ right before one',
  source,
  pitfall: 'Plan for the worst case. A crash just after a probe goes unnoticed for a full period.',
  x: { name: 'phase', label: 'Crash time (fraction of the probe period)', min: 0, max: 1 },
  y: { label: 'Seconds' },
  curves: [
    { T: 10, k: 3, tau: 1 },
    { T: 2, k: 2, tau: 0.5 },
  ],
  expected: (at) => (coordinate(at, 'k') - coordinate(at, 'phase')) * coordinate(at, 'T') + coordinate(at, 'tau'),
  measure: (at) => ({ value: secondsToDetect(configAt(at), coordinate(at, 'phase')), error: 0 }),
  replications: 1,
  rows: [
    { at: { T: 10, k: 3, tau: 1, phase: 1 }, printed: 21, absolute: 1e-9 },
    { at: { T: 10, k: 3, tau: 1, phase: 0 }, printed: 31, absolute: 1e-9 },
    { at: { T: 2, k: 2, tau: 0.5, phase: 1 }, absolute: 1e-9 },
    { at: { T: 2, k: 2, tau: 0.5, phase: 0 }, absolute: 1e-9 },
  ],
}

const falseAlarm: Theory = {
  key: 'falseAlarm',
  title: 'Probes until a false positive',
  law: 'mean probes = (p⁻ᵏ − 1) ÷ (1 − p), if probes fail independently with probability p',
  source: 'Feller, An Introduction to Probability Theory and Its Applications, vol. 1, XIII.7',
  pitfall: 'Real losses are usually correlated, which makes k consecutive failures little more reliable than one.',
  x: { name: 'p', label: 'Probe loss rate p', min: 0.02, max: 0.5, log: true },
  y: { label: 'Mean number of probes', log: true },
  curves: [{ k: 2 }, { k: 3 }, { k: 4 }],
  expected: (at) => (power(coordinate(at, 'p'), -coordinate(at, 'k')) - 1) / (1 - coordinate(at, 'p')),
  measure(at, replications, random) {
    const p = coordinate(at, 'p')
    const config = configAt({ T: 1, tau: 1, k: coordinate(at, 'k') })
    return estimateMean(replications, () => {
      const check = createCheck(0, config, 0)
      while (check.verdict === 'pass') {
        const now = check.due
        completeRun(check, config, tickCheck(check, config, now), !random.bernoulli(p), now)
      }
      return check.runs
    })
  },
  replications: 1000,
  rows: [
    { at: { p: 0.5, k: 3 }, printed: 14, relative: 0.13 },
    { at: { p: 0.1, k: 3 }, printed: 1110, relative: 0.13 },
    { at: { p: 0.01, k: 2 }, printed: 10_100, relative: 0.13 },
    { at: { p: 0.2, k: 3 }, relative: 0.13 },
    { at: { p: 0.3, k: 4 }, relative: 0.13 },
  ],
}

/** Detection time and false positive rate of a consecutive-failure threshold. */
export const thresholdTheory: readonly Theory[] = [detection, detectionRange, falseAlarm]
