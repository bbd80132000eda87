import { expect, test } from 'vitest'
import { selectCaption } from '../../../src/contract/caption.ts'
import { createRunState } from '../../../src/experiment/run-state.ts'
import { rateLimiting } from '../../../src/labs/rate-limiting/lab.ts'
import type { LimiterParams } from '../../../src/labs/rate-limiting/params/index.ts'
import { probes } from '../../../src/labs/rate-limiting/probes.ts'
import { expectedRejectionRate, hasRejectionFormula } from '../../../src/labs/rate-limiting/theory/expected.ts'
import { begin, beginPreset, play } from './run.ts'

const random: Partial<LimiterParams> = {
  pattern: 'poisson',
  patternRate: 15,
  background: 5,
  limit: 10,
  window: 500,
  capacity: 5,
  refill: 20,
}

test('the rejection rate under Poisson traffic converges on theory', () => {
  const run = play(begin(random), 1_000_000)
  for (const [focus, expected] of [
    ['slidingLog', 0.2146],
    ['fixedWindow', 0.1251],
    ['tokenBucket', 0.1034],
    ['leakyMeter', 0.1034],
    ['gcra', 0.1034],
    ['leakyQueue', 0.0857],
  ] as const) {
    expect(expectedRejectionRate({ ...run.params, focus }), focus).toBeCloseTo(expected, 3)
    const measured = probes.refusedShare.read(run.world, { ...run.params, focus })
    expect(Math.abs(measured - expected), focus).toBeLessThan(0.06 * expected)
  }
})

test('no theory is shown for several users, weighted costs, bursts, even arrivals or multiple limits', () => {
  const run = (set: Partial<LimiterParams>) => begin({ ...random, focus: 'slidingLog', ...set }).params
  expect(hasRejectionFormula(run({}))).toBe(true)
  for (const set of [
    { users: 2 },
    { cost: 2 },
    { pattern: 'bursts' },
    { pattern: 'none', gaps: 'even' },
    { focus: 'hybrid' },
    { focus: 'slidingCounter' },
  ] as const) {
    expect(hasRejectionFormula(run(set))).toBe(false)
    expect(expectedRejectionRate(run(set))).toBeNaN()
  }
})

test('the theoretical rate stays in [0, 1] at extreme loads and capacities', () => {
  const of = (set: Partial<LimiterParams>) => expectedRejectionRate(begin({ ...random, background: 0, ...set }).params)
  expect(of({ focus: 'tokenBucket', capacity: 400, patternRate: 1000, refill: 200 })).toBeCloseTo(0.8, 9)
  expect(of({ focus: 'fixedWindow', limit: 2000, patternRate: 1000, window: 500 })).toBe(0)
  expect(of({ focus: 'slidingLog', limit: 2000, patternRate: 1, window: 500 })).toBe(0)
})

test('the caption shows the measured and theoretical rejection rates', () => {
  const run = play(beginPreset('random'), 60_000)
  const { text } = selectCaption(rateLimiting, createRunState(rateLimiting as never, run as never) as never)
  expect(text).toMatch(/^Of 1,\d+ calls arriving at random, the sliding log rejected \*\*\d\d(\.\d)?%\*\*\. /)
  expect(text).toMatch(/ Theory predicts a long-run rate of 30\.2%\.$/)
})
