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

test('Play’s metrics count the instances that flapping starts', () => {
  const startsAfterSettling = (lower: number): number => {
    const at = watchPlay(lab, { rate: 1500 }, { at: 200_000, set: { lower } })
    expect(at(0).probe('started')).toBe(0)
    const settled = at(200).probe('started')
    return at(500).probe('started') - settled
  }
  expect(startsAfterSettling(0.35)).toBe(0)
  expect(startsAfterSettling(0.75)).toBeGreaterThan(5)
})
