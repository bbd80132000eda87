import { expect, test } from 'vitest'
import { oscillation as lab } from '../../../src/labs/oscillation/lab.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

test.each([
  ['share', 'P'],
  ['sum', 'PI'],
  ['trend', 'PID'],
])('the terms drawn for the %s controller add up to its correction', (rule, names) => {
  const run = startRun(lab, withSettings(presetScenario(lab), { rule, gain: 0.1 }))
  run.advance({ time: 8000, event: Infinity })
  const { terms } = lab.views[0].read(run.world, run.params, run.now)
  expect(terms.map(([name]) => name).join('')).toBe(names)
  expect(terms.reduce((sum, [, instances]) => sum + instances, 0)).toBeCloseTo(run.world.acted.order, 9)
})
