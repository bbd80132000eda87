import { expect, test } from 'vitest'
import { findLargestBurst } from '../../../src/labs/rate-limiting/view/amounts.ts'

test('the largest burst has the most calls in total, and spans a single empty interval', () => {
  const amounts = [
    [0, 5],
    [300, 3],
    [400, 2],
    [600, 1],
    [900, 4],
  ] as const
  expect(findLargestBurst(amounts, 100)).toEqual({ first: 300, last: 600, calls: 6 })
  expect(findLargestBurst([], 100)).toBeUndefined()
})
