import { expect, test } from 'vitest'
import { autoscaling as lab } from '../../../src/labs/autoscaling/lab.ts'
import { watchPlay } from '../watch-play.ts'

test.each([
  ['served', 'fine', { rate: 0 }],
  ['timed out', 'failed', { rate: 3000, patience: 1000 }],
  ['rejected', 'refused', { rate: 3000, queueRoom: 100 }],
])('a tracked request can be %s', (text, outcome, set) => {
  const { ending } = watchPlay(lab, set, { at: 5100, do: 'sendOne' })(10)
  expect(ending).toMatchObject({ outcome, text: expect.stringContaining(text) })
})

test('a tracked request is counted like any other', () => {
  expect(watchPlay(lab, { rate: 0 }, { at: 100, do: 'sendOne' })(1).probe('served')).toBe(1)
})

test('the caption names a crash until the replacement is ready', () => {
  const at = watchPlay(lab, {}, { at: 1000, do: 'kill' })
  expect(at(10).caption.text).toContain('crash')
  expect(at(20).caption.text).not.toContain('crash')
})
