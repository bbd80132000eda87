import { describe, expect, test } from 'vitest'
import { erlangB } from '../../src/kits/erlang.ts'
import { mm1kLossProbability } from '../../src/labs/backpressure/theory/formulas.ts'
import { backpressureTheory } from '../../src/labs/backpressure/theory/index.ts'
import { tandemThroughput } from '../../src/labs/backpressure/theory/tandem-chain.ts'
import { serviceTimeSampler } from '../../src/labs/backpressure/theory/wait-time.ts'
import { Random, seededStreams } from '../../src/sim/random.ts'

/** Half a unit in the last place of a figure as it is printed. */
const rounding = (printed: number): number => 0.5 / 10 ** (String(printed).split('.')[1]?.length ?? 0) + 1e-9

const published = backpressureTheory.filter(({ rows }) => rows.some((row) => row.printed !== undefined))

describe.each(published)('$title', (theory) => {
  const printed = theory.rows.filter((row) => row.printed !== undefined)

  test.each(printed)('the formula matches the published figure for $at, within rounding', (row) => {
    const away = Math.abs(theory.expected(row.at) - (row.printed as number))
    expect(away).toBeLessThanOrEqual(Math.max(rounding(row.printed as number), 0.00006))
  })
})

test('loss tends to 0 without load and to 1 − 1/ρ under heavy overload', () => {
  expect(mm1kLossProbability(20, 0.01)).toBeCloseTo(0, 12)
  expect(mm1kLossProbability(20, 4)).toBeCloseTo(0.75, 9)
  expect(erlangB(1, 1)).toBe(0.5)
  expect(erlangB(20, 0.01)).toBeCloseTo(0, 12)
})

test('the Markov chain gives (q + 1) ÷ (q + 2) for two stages and 22 ÷ 39 for three unbuffered ones', () => {
  for (let q = 1; q <= 5; q += 1) expect(tandemThroughput(2, q)).toBeCloseTo((q + 1) / (q + 2), 6)
  expect(tandemThroughput(3, 1)).toBeCloseTo(22 / 39, 6)
})

test.each([0, 0.25, 1, 2.125, 4])('service with c² = %d has mean 1 and that variance', (variation) => {
  const random = new Random(seededStreams(5, ['varied']), 0)
  const draw = serviceTimeSampler(variation)
  const values = Array.from({ length: 200_000 }, () => draw(random))
  const mean = values.reduce((sum, one) => sum + one, 0) / values.length
  const variance = values.reduce((sum, one) => sum + (one - mean) * (one - mean), 0) / values.length
  expect(Math.abs(mean - 1)).toBeLessThan(0.02)
  expect(Math.abs(variance - variation)).toBeLessThanOrEqual(0.04 * variation + 1e-9)
})

test('reports a missing coordinate', () => {
  expect(() => backpressureTheory[0]?.expected({})).toThrow('The formula needs rho')
})
