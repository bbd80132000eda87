import { expect, test } from 'vitest'
import { StepPace } from '../../../src/app/state/run/step-pace.ts'

test.each([
  ['a fast device keeps the view’s interval', [20, 18, 22, 20, 19], 100, 100],
  ['a slow device spends a quarter of its time on steps', [40, 38, 42, 40, 41], 100, 160],
  ['a very slow device still gets four steps a second', [300, 300, 300, 300, 300], 100, 250],
  ['two stalls change nothing', [20, 900, 20, 5000, 20], 100, 100],
  ['the interval returns when the device recovers', [90, 90, 90, 90, 90, 20, 20, 20], 100, 100],
  ['a view that moves only by steps keeps every frame', [90, 90, 90, 90, 90], 0, 0],
])('%s', (_, costs, least, interval) => {
  const pace = new StepPace()
  for (const cost of costs) pace.record(cost)
  expect(pace.stretch(least)).toBe(interval)
})
