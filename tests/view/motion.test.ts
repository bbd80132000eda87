// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { runAnimationFrom } from '../../src/view/motion.ts'

Object.defineProperty(document, 'timeline', { value: { currentTime: 5000 } })

test.each([
  ['a reused marker gets both times, because WebKit needs the current one', 200, { startTime: 4800, currentTime: 200 }],
  ['a slight drift is not corrected', 1050, { startTime: 4000, currentTime: 1000 }],
])('%s', (_, elapsed, expected) => {
  const animation = { startTime: 4000, currentTime: 1000 }
  runAnimationFrom(animation as Animation, elapsed)
  expect(animation).toEqual(expected)
})
