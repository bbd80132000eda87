import { defaults } from '../../contract/param.ts'
import { defineTheory, type Theory } from '../../contract/theory.ts'
import {
  createJudge,
  createResponseStats,
  evaluateCanary,
  type JudgeConfig,
  logLikelihoodRatio,
  poolSamples,
  pValue,
  type ResponseStats,
  waldBounds,
} from '../../engines/canary-analysis/judge.ts'
import { classifyMetric, estimateShift } from '../../engines/canary-analysis/kayenta.ts'
import { binomial } from '../../kits/binomial.ts'
import * as exact from '../../sim/exact.ts'
import type { Random } from '../../sim/random.ts'
import { params } from './params/index.ts'

const wald: JudgeConfig = { ...defaults(params), judge: 'sprt', goodErrors: 0.01, limit: 0.04 }
const draw = (total: number, errors: number, random: Random): ResponseStats => ({
  total,
  failed: binomial(total, errors, random),
  time: 0,
})
/** Expected log-likelihood ratio per response at a true error rate. */
const drift = (config: JudgeConfig, errors: number) =>
  logLikelihoodRatio({ total: 1, failed: errors, time: 0 }, config, exact)

/** Creates a judge and returns a function that checks a batch of random responses with it. */
function judging(config: JudgeConfig, random: Random) {
  const judge = createJudge()
  return (responses: number, errors: number) => {
    const fresh = [{ stable: createResponseStats(), canary: draw(responses, errors, random) }]
    return evaluateCanary(judge, config, { window: fresh, fresh }, exact).outcome
  }
}

/** Runs SPRT after every response until it decides between the error rates `p` and `2p`. */
function decided(p: number, errors: number, random: Random) {
  const check = judging({ ...wald, goodErrors: p, limit: 2 * p }, random)
  for (let responses = 1; ; responses += 1) {
    const outcome = check(1, errors)
    if (outcome !== 'unclear') return { answers: responses, outcome }
  }
}

const points = (length: number, mean: number, random: Random) => Array.from({ length }, () => random.normal(mean, 1))

const exposure = defineTheory({
  key: 'exposure',
  title: 'Probability of observing a bug',
  law: '1 − (1 − p)ⁿ, for n requests that each fail with probability p',
  source: 'The binomial distribution',
  pitfall: 'Zero errors in n requests shows only that p ≤ 3 ÷ n, with 95% confidence.',
  x: { name: 'n', label: 'Requests', min: 10, max: 3000, log: true, whole: true },
  y: { label: 'Probability of at least one error' },
  curves: [{ p: 0.01 }, { p: 0.001 }],
  expected: ({ n, p }) => 1 - exact.power(1 - p, n),
  once: ({ n, p }, random) => Number(judging({ ...wald, judge: 'threshold', limit: 0 }, random)(n, p) === 'bad'),
  replications: 10_000,
  rows: [{ at: { p: 0.01, n: 100 }, printed: 0.634, absolute: 0.015 }],
})

const falseAlarms = [
  [1, 0.05],
  [2, 0.083],
  [4, 0.126],
  [5, 0.142],
  [10, 0.193],
] as const

const peeking = defineTheory({
  key: 'peeking',
  title: 'Every check adds false alarms',
  law: 'a two-sided test at 5%, repeated after each of k equal batches; the line joins the published values',
  source: 'Armitage, McPherson and Rowe 1969',
  pitfall:
    'The 5% level holds for one check planned in advance. Repeated indefinitely, the test rejects every good version.',
  x: { name: 'k', label: 'Checks', min: 1, max: 10, whole: true },
  y: { label: 'Fraction of good versions rejected' },
  expected({ k }) {
    const [from, low] = falseAlarms.findLast(([checks]) => checks < k) ?? [0, 0]
    const [to, high] = falseAlarms.find(([checks]) => checks >= k) ?? [NaN, NaN]
    return low + ((high - low) * (k - from)) / (to - from)
  },
  once({ k }, random) {
    const batches = Array.from({ length: k }, () => ({
      stable: draw(400, 0.1, random),
      canary: draw(400, 0.1, random),
    }))
    const pValues = batches.map((_, last) => pValue(poolSamples(batches.slice(0, last + 1)), exact))
    return Number(pValues.some((p) => p < 0.025 || p > 0.975))
  },
  replications: 4000,
  rows: falseAlarms.map(([k, printed]) => ({ at: { k }, printed, absolute: 0.015 })),
})

const sprt = defineTheory({
  key: 'sprt',
  title: 'Samples that SPRT needs to reject a bad version',
  law:
    '((1 − β) ln((1 − β) ÷ α) + β ln(β ÷ (1 − α))) ÷ mean log-likelihood ratio per sample, ' +
    'at twice the good error rate',
  source: 'Wald 1945',
  pitfall: 'Real runs take about a tenth longer, because the last error overshoots the bound.',
  x: { name: 'p', label: 'Good error rate', min: 0.01, max: 0.2, log: true },
  y: { label: 'Samples until a verdict', log: true },
  expected({ p }) {
    const { bad, good } = waldBounds(wald, exact)
    return ((1 - wald.beta) * bad + wald.beta * good) / drift({ ...wald, goodErrors: p, limit: 2 * p }, 2 * p)
  },
  once: ({ p }, random) => decided(p, 2 * p, random).answers,
  replications: 1000,
  rows: [{ at: { p: 0.1 }, printed: 59.7, relative: 0.2 }],
})

const sprtErrors = defineTheory({
  key: 'sprt-errors',
  title: 'How often SPRT is wrong',
  law: 'at most α ÷ (1 − β) of good versions are rejected, and at most β ÷ (1 − α) of bad ones pass; α = β = 5%',
  source: 'Wald 1945. A bad version has twice the good error rate',
  pitfall: 'The bounds hold for the two configured error rates. A version between them may pass or fail.',
  x: { name: 'p', label: 'Good error rate', min: 0.05, max: 0.2 },
  y: { label: 'Fraction of wrong verdicts' },
  curves: [{ bad: 0 }, { bad: 1 }],
  expected: ({ bad }) => (bad ? wald.beta / (1 - wald.alpha) : wald.alpha / (1 - wald.beta)),
  once: ({ bad, p }, random) => Number(decided(p, bad ? 2 * p : p, random).outcome === (bad ? 'good' : 'bad')),
  replications: 2500,
  rows: [0.0369, 0.0465].map((printed, bad) => ({ at: { p: 0.1, bad }, printed, absolute: 0.018 })),
})

const CUSUM_CHECKS = 90

const cusumAlarms = defineTheory({
  key: 'cusum-alarms',
  title: 'False alarms of CUSUM',
  law: 'at most k × e^(−h) in k checks; here 90 checks of 200 samples with p₀ = 1% and p₁ = 4%',
  source: 'Page 1954; Wald’s bound e^(−h), applied to each possible starting check',
  pitfall:
    'The bound is loose, but CUSUM never accepts a version, so false alarms grow with the length of the analysis.',
  x: { name: 'h', label: 'CUSUM threshold h', min: 5, max: 9, whole: true },
  y: { label: 'Fraction of good versions rejected' },
  expected: ({ h }) => CUSUM_CHECKS * exact.exp(-h),
  once({ h }, random) {
    const check = judging({ ...wald, judge: 'cusum', cusumLimit: h }, random)
    return Number(Array.from({ length: CUSUM_CHECKS }, () => check(200, 0.01)).includes('bad'))
  },
  replications: 2000,
  rows: [5, 6, 7, 8].map((h) => ({ at: { h }, bounds: [0, CUSUM_CHECKS * exact.exp(-h)] })),
})

const late = defineTheory({
  key: 'late',
  title: 'A fault that begins late: SPRT and CUSUM',
  law:
    '(bound − sum at onset) ÷ mean log-likelihood ratio per sample, as errors rise from 1% to 4%; ' +
    'CUSUM’s sum is never negative',
  source: 'Page 1954',
  pitfall:
    'An SPRT that keeps running must first cancel out the evidence from the healthy period. Restart it, or use CUSUM.',
  x: { name: 'before', label: 'Samples before the fault', min: 0, max: 12_000, whole: true },
  y: { label: 'Samples until detection' },
  curves: [{ cusum: 0 }, { cusum: 1 }],
  expected: ({ before, cusum }) =>
    (cusum ? wald.cusumLimit : waldBounds(wald, exact).bad - before * drift(wald, 0.01)) / drift(wald, 0.04),
  once({ before, cusum }, random) {
    const check = judging({ ...wald, judge: cusum ? 'cusum' : 'sprt' }, random)
    check(before, 0.01)
    for (let responses = 10; ; responses += 10) if (check(10, 0.04) === 'bad') return responses
  },
  replications: 200,
  rows: [0, 1].map((cusum) => ({ at: { cusum, before: 12_000 }, relative: 0.15 })),
})

const mannWhitney = defineTheory({
  key: 'mann-whitney',
  title: 'Sample size for Mann–Whitney',
  law:
    'n = (1.96 + z)² ÷ (6 (P − ½)²) detects a shift with probability Φ(z); P is the probability that a new point ' +
    'exceeds an old one',
  source: 'Noether 1987, for a two-sided test at 5%. The shift is in standard deviations',
  pitfall: 'Detecting half the shift needs four times as many data points. Kayenta’s stricter rule needs even more.',
  x: { name: 'n', label: 'Data points per version', min: 20, max: 100, whole: true },
  y: { label: 'Detection rate' },
  curves: [{ shift: 0.5 }, { shift: 0.3 }],
  expected: ({ n, shift }) => exact.normalCdf(Math.sqrt(6 * n) * (exact.normalCdf(shift / Math.sqrt(2)) - 0.5) - 1.96),
  once: ({ n, shift }, random) => Number(estimateShift(points(n, 0, random), points(n, shift, random), 1.96).lower > 0),
  replications: 1000,
  rows: [{ at: { shift: 0.5, n: 69 }, printed: 0.8, absolute: 0.04 }],
})

const kayenta = defineTheory({
  key: 'kayenta',
  title: 'How often Kayenta finds a shift',
  law: 'Φ(shift × √(3n ÷ 2π) − 2.33 ÷ 0.75), with the shift in standard deviations',
  source: 'The efficiency 3 ÷ π of Mann–Whitney, with the 98% interval and 25% tolerance of Kayenta',
  pitfall: 'With the usual 50 data points, the test misses a shift of half a standard deviation 75% of the time.',
  x: { name: 'n', label: 'Data points per version', min: 20, max: 100, whole: true },
  y: { label: 'Detection rate' },
  curves: [{ shift: 0.5 }, { shift: 1 }],
  expected: ({ n, shift }) => exact.normalCdf(shift * Math.sqrt((3 * n) / (2 * Math.PI)) - 2.326 / 0.75),
  once: ({ n, shift }, random) =>
    Number(classifyMetric(points(n, 10, random), points(n, 10 + shift, random)) === 'high'),
  replications: 600,
  rows: [0.5, 1].map((shift) => ({ at: { shift, n: 50 }, absolute: 0.05 })),
})

/** Theoretical results that the judges are verified against. */
export const theory: readonly Theory[] = [exposure, peeking, sprt, sprtErrors, cusumAlarms, late, mannWhitney, kayenta]
