import { expect, test } from 'vitest'
import { run } from '../../src/api/index.ts'
import { askAboutDesign } from '../../src/experiment/design-questions.ts'
import { loadLab } from '../../src/labs/catalog.ts'
import { readInput } from '../compatibility/system-files.ts'

test('a question from the second trial quotes both readings under that trial', async () => {
  const lab = await loadLab('circuit-breaker')
  const design = readInput('circuit-breaker-consecutive.mmd')
  const question = [...askAboutDesign(lab, design)].find(Boolean)
  expect(question.preset).toBe(lab.designSlot.review(design).reading.trial.presets[1])
  const { figure, otherDesign, scenario, until, values } = question
  expect(figure).toBe('Failures at the backend')
  const measure = async (text: string) =>
    (await run({ ...scenario, params: { ...scenario.params, design: text } }, { until })).probes['failed']
  expect(values.map(Number)).toEqual([await measure(scenario.params.design), await measure(otherDesign)])
})
