import { expect, test } from 'vitest'
import { deploymentController as lab } from '../../../src/labs/deployment-controller/lab.ts'
import { watchPlay } from '../watch-play.ts'

test('the pipeline keeps releasing after a rollback, and promotes the fix', () => {
  const at = watchPlay(lab, { newErrors: 0.3 }, { at: 100_000, do: 'fixVersion' })
  expect(at(99).count('machine.fails')).toBeGreaterThan(1)
  expect(at(99).count('machine.completes')).toBe(0)
  expect(at(400).count('machine.completes')).toBe(2)
})

test('a faulty version that is promoted keeps failing until a healthy release replaces it', () => {
  const at = watchPlay(lab, { analysis: false, newErrors: 0.3 }, { at: 150_000, do: 'fixVersion' })
  expect(at(10).view('system')).toHaveProperty('versions.0.name', 'Version 1')
  expect(at(160).probe('true1')).toBe(0.3)
  expect(at(160).caption.tone).toBe('failed')
  expect(at(160).view('system')).toHaveProperty('versions.0.name', 'Stable v2')
  expect(at(300).probe('true1')).toBe(0)
  expect(at(300).view('system')).toMatchObject({
    versions: [{ name: 'Stable v2.1', isFaulty: false }, { name: 'Next release' }],
  })
})

test('a promoted release keeps its number during the next release', () => {
  expect(watchPlay(lab, {})(200).view('system')).toMatchObject({
    versions: [{ name: 'Stable v2' }, { name: 'Version 2.1' }],
  })
})

test.each([true, false])('overload rolls back a healthy version only if rejections count (%s)', (countsRejections) => {
  expect(watchPlay(lab, { arrivalRate: 300, countsRejections })(40).count('machine.fails')).toBe(
    Number(countsRejections),
  )
})

test.each([
  ['good1', 'fine', { arrivalRate: 0 }],
  ['failed', 'failed', { arrivalRate: 0, oldErrors: 1 }],
])('a tracked request is counted in %s', (counter, outcome, set) => {
  const { ending, probe } = watchPlay(lab, set, { at: 500, do: 'sendOne' })(2)
  expect(ending).toMatchObject({ object: 'version1', outcome })
  expect(probe(counter)).toBe(1)
})

test('a tracked request is rejected when no pod is left', () => {
  const at = watchPlay(lab, {}, { at: 100, do: 'kill', with: { pods: 4 } }, { at: 500, do: 'sendOne' })
  expect(at(2).ending?.outcome).toBe('refused')
})
