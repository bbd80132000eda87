import { expect, test } from 'vitest'
import { formatLevel } from '../../../src/labs/rate-limiting/view/level.ts'

test.each([
  [0.666, '0.67'],
  [0.999, '0.99'],
  [1 - 1e-12, '1'],
  [-1e-12, '0'],
])('a balance of %d tokens reads %s', (level, text) => {
  expect(formatLevel(level)).toBe(text)
})
