import { expect, test } from 'vitest'
import { arrangeFigures } from '../../../../../src/app/features/play/stage/arrangement.ts'

test.each([
  [320, 'diagram'],
  [344, 'column'],
])('a phone allows for wrapped labels before it shows both figures: %i px give a %s', (height, expected) => {
  expect(arrangeFigures({ width: 390, height, needed: 320, figure: 'diagram' })).toBe(expected)
})
