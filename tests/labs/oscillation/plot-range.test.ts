import { expect, test } from 'vitest'
import { oscillation as lab } from '../../../src/labs/oscillation/lab.ts'
import { startPlotAt } from '../../../src/labs/oscillation/view/plot-range.ts'
import { presetScenario, withSettings } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

function readPlot(rule, time) {
  const run = startRun(lab, withSettings(presetScenario(lab, 'play'), { rule }))
  run.advance({ time, event: Infinity })
  return lab.views[0].read(run.world, run.params, run.now)
}

test.each([10_000, 65_000])('after %i ms, the run without a controller is plotted over the same times', (time) => {
  const [controlled, manual] = ['share', 'hand'].map((rule) => readPlot(rule, time))
  const { from, needed, ready } = startPlotAt(manual, controlled.from)
  expect(from).toBe(controlled.from)
  expect(needed).toEqual(controlled.needed)
  expect(ready).toHaveLength(controlled.ready.length)
})
