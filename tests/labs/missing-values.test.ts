import { expect, test } from 'vitest'
import { selectCaption } from '../../src/contract/caption.ts'
import { createRunState } from '../../src/experiment/run-state.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { presetScenario, withSettings } from '../../src/scenario/scenario.ts'
import { runBriefly } from '../contract/running.ts'

const [autoscaling, shaper] = await Promise.all(['autoscaling', 'traffic-shaper'].map(loadLab))

test.each([
  { lab: autoscaling!, preset: 'flapping', set: { metricFault: 'frozen' }, time: 0, text: 'no CPU reading' },
  { lab: shaper!, preset: 'upload', set: { uploads: 16 }, time: 130, text: 'packets did not arrive' },
])('the caption of $lab.id explains a missing measurement', ({ lab, preset, set, time, text }) => {
  const run = runBriefly(lab, withSettings(presetScenario(lab, preset), set as never), time)
  expect(selectCaption(lab, createRunState(lab, run) as never).text).toContain(text)
})
