import { expect, test } from 'vitest'
import { runToCondition } from '../../../src/experiment/run-to-condition.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { pushOrPull as lab } from '../../../src/labs/push-or-pull/lab.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'
import { readToldText } from '../told-text.ts'

test.each([
  ['dying', { way: 'ack' }],
  ['losing', { way: 'push', loss: 0.8 }],
])('with both lost messages and dying workers, the caption is “%s” for %j', (kind, set) => {
  const scenario = withSettings(presetScenario(lab, 'release'), set)
  expect(scenario.params['loss']).toBeGreaterThan(0)
  expect(scenario.params['lifetime']).toBeGreaterThan(0)
  expect(readCaption(lab, runToCondition(lab, scenario, { at: 60_000 }, 60_000)!).kind).toBe(kind)
})

test('a poll that reaches a crashed controller is not told as a lost message', async () => {
  const told = await readToldText('#/push-or-pull/play?acts=3000:away&at=7000')
  expect(told).toContain('because the controller is down')
  expect(told).not.toContain('A message was lost')
})

test('an agent that still runs too many workers is not said to run too few', async () => {
  const told = await readToldText(
    '#/push-or-pull/play?changes=0&pullEvery=30000&acts=1000:fewer;1100:fewer;1200:kill&at=2500',
  )
  expect(told).not.toContain('runs too few')
})

test('agents wait for a retransmission after the loss has ended', async () => {
  const told = await readToldText(
    '#/push-or-pull/play?way=watch&changes=0&latency=3000&acts=1000:loss=0.9;2000:more;3000:loss=0&at=7000',
  )
  expect(told).toContain('A lost message has yet to be sent again')
})
