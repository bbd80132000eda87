import { expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { feedbackLoops } from '../../../src/labs/feedback-loops/lab.ts'
import { describeResponses } from '../../../src/labs/feedback-loops/View.tsx'
import type { LoopViewData } from '../../../src/labs/feedback-loops/view/data.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

/** The system view's data in the first preset, whose service pauses from 3 s to 5 s. */
function readView(time: number, settings: ParamValues): LoopViewData {
  const scenario = presetScenario(feedbackLoops)
  const run = startRun(feedbackLoops, { ...scenario, params: { ...scenario.params, ...settings } })
  run.advance({ time, event: Infinity })
  return feedbackLoops.views![0]!.read(run.world as never, run.params as never, run.now) as LoopViewData
}

test('requests that time out during a pause stay in the queue as expired', () => {
  expect(readView(3900, { late: 'none' }).expired).toBe(0)
  const { expired, failed } = readView(4900, { late: 'none' })
  // The first request to time out is held by the paused worker.
  expect(expired).toBe(failed - 1)
})

test('the responses are those of the last second, even if no expired request is left in the queue', () => {
  const views = [2900, 4900, 7000, 12_000].map((time) => readView(time, { late: 'none' }))
  expect(views[2]!.expired).toBe(0)
  expect(views.map(describeResponses)).toEqual(['success', 'all time out', 'most time out', 'success'])
})

test('the retry budget is drawn as spent only when errors exceed it', () => {
  expect(readView(2900, { errors: 0.2, budget: 0.05 }).budgetUsed).toBeGreaterThan(0.9)
  expect(readView(2900, { errors: 0.2, budget: 0.5 }).budgetUsed).toBeLessThan(0.6)
})

test('the service’s state has the diagram’s name, and a pause turns red once it has collapsed', () => {
  const statuses = [2900, 3100, 4900, 7000].map((time) => readView(time, { late: 'none' }).status)
  expect(statuses).toEqual([
    ['fine', 'steady'],
    ['caution', 'paused'],
    ['failed', 'paused'],
    ['failed', 'collapsed'],
  ])
})
