import { describe, expect, test } from 'vitest'
import { exactEstimate } from '../../src/contract/theory.ts'
import { checkTheoryRow, hasPassCriterion, measureTheoryRow } from '../../src/experiment/theory-check.ts'
import { loadLabsWithTools } from '../labs/with-tools.ts'

const labs = await loadLabsWithTools()
// Results that several labs share are measured once.
const byLab = await Promise.all(labs.map(async (lab) => (await lab.loadTheory?.()) ?? []))
const theories = [...new Set(byLab.flat())]

test('the theory checks of a lab have unique keys', () => {
  for (const own of byLab) expect(new Set(own.map(({ key }) => key)).size).toBe(own.length)
})

type Theory = (typeof theories)[number]
const points = new Map<string, ReturnType<typeof measureTheoryRow>>()

function measure(theory: Theory, row: Theory['rows'][number]): ReturnType<typeof measureTheoryRow> {
  const key = `${theories.indexOf(theory)} ${theory.rows.indexOf(row)}`
  if (!points.has(key)) points.set(key, measureTheoryRow(theory, row, 1))
  return points.get(key)!
}

/** `npm test -- <lab>` selects tests by the lab's ID in their title. */
const titleOf = (theory: Theory): string =>
  `${labs.flatMap(({ id }, index) => (byLab[index]!.includes(theory) ? id : [])).join(', ')}: ${theory.key}`
const checked = theories.filter(({ rows }) => rows.some(hasPassCriterion))

describe.each(checked.map((theory) => [titleOf(theory), theory] as const))('%s', (_, theory) => {
  const rows = theory.rows.filter(hasPassCriterion)

  test.each(rows)('the simulation meets the criterion at $at', (row) => {
    const point = measure(theory, row)
    expect(point.error).toBeGreaterThanOrEqual(0)
    expect(point.verdict, JSON.stringify(point)).not.toBe('fails')
  })

  test('every row rejects a measurement that is too high, too low or NaN', () => {
    for (const row of rows) {
      const expected = theory.expected(row.at)
      const reference = row.differs?.value ?? row.printed ?? expected
      const margin = Math.max(Math.abs(reference) / 2, 2 * (row.absolute ?? 0), 1e-9)
      for (const value of [...(row.bounds ?? [reference - margin, reference + margin]), NaN]) {
        expect(checkTheoryRow(row, expected, exactEstimate(value)), `${value} at ${JSON.stringify(row.at)}`).toBe(
          'fails',
        )
      }
    }
  })
})

test('the published rows of Raft Figure 16 are reported as calibrated or differing', () => {
  const verdicts = theories
    .filter(({ key }) => key === 'raft-elections' || key === 'short-timeouts')
    .flatMap((theory) => theory.rows.filter((row) => row.printed).map((row) => measure(theory, row).verdict))
  expect(verdicts).toEqual(['calibrated', 'differs', 'calibrated'])
})
