import { expect, test } from 'vitest'
import { runToCondition } from '../../../src/experiment/condition.ts'
import { readCaption } from '../../../src/explain/caption.ts'
import { pushOrPull as lab } from '../../../src/labs/push-or-pull/lab.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'

test.each([
  ['dying', { way: 'ack' }],
  ['losing', { way: 'push', loss: 0.8 }],
])('with both lost messages and dying workers, the caption is “%s” for %j', (kind, set) => {
  const scenario = withSettings(presetScenario(lab, 'release'), set)
  expect(scenario.params['loss']).toBeGreaterThan(0)
  expect(scenario.params['lifetime']).toBeGreaterThan(0)
  expect(readCaption(lab, runToCondition(lab, scenario, { at: 60_000 }, 60_000)!).kind).toBe(kind)
})
