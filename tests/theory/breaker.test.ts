import { expect, test } from 'vitest'
import { breakerTheory } from '../../src/labs/circuit-breaker/theory.ts'

const published = breakerTheory.flatMap((theory) =>
  theory.rows.flatMap(({ at, printed }) =>
    printed === undefined ? [] : [{ title: theory.title, theory, at, printed }],
  ),
)

test.each(published)('$title: the formula gives the published $printed within rounding', ({ theory, at, printed }) => {
  expect(theory.expected(at)).toBeCloseTo(printed, 4)
})

test('a missing parameter is named in the error', () => {
  expect(() => breakerTheory[0]?.expected({ p: 0.5 })).toThrow('The formula needs k')
})
