import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { hysteresis as lab } from '../../../src/labs/hysteresis/lab.ts'
import { model } from '../../../src/labs/hysteresis/model/index.ts'
import type { SwitchingParams } from '../../../src/labs/hysteresis/params.ts'
import { type SwitchPlotData, views } from '../../../src/labs/hysteresis/view/data.ts'
import { ReadingsPlot } from '../../../src/labs/hysteresis/view/ReadingsPlot.tsx'
import { runnerOf } from '../runner.ts'

const { play } = runnerOf(lab, model)

test.each([0.3, 0.7])('at a utilization of %f, the plot says whether readings lie below its range', (level) => {
  const { now, params, world } = play(5000, { level, noise: 0.01 })
  const values = params as SwitchingParams
  const planes = views[0]!.read(world, values, now) as SwitchPlotData
  const markup = renderToStaticMarkup(<ReadingsPlot switches={['own']} planes={planes} values={values} />)
  expect(markup.includes('Lowest dots: below 56%')).toBe(level < 0.56)
  expect(planes.reads.every((read) => read.level === level)).toBe(true)
})
