import { expect, test } from 'vitest'
import { StepPace } from '../../../src/app/state/run/step-pace.ts'

test.each([
  ['a fast device keeps the view’s interval', [20, 18, 22, 20, 19], 100, 100],
  ['a slow device spends a third of its time on steps', [40, 38, 42, 40, 41], 100, 120],
  ['a very slow device still gets four steps a second', [300, 300, 300, 300, 300], 100, 250],
  ['two stalls change nothing', [20, 900, 20, 5000, 20], 100, 100],
  ['the interval returns when the device recovers', [90, 90, 90, 90, 90, 20, 20, 20], 100, 100],
  ['a view that moves only by steps keeps every frame', [90, 90, 90, 90, 90], 0, 0],
])('%s', (_, costs, least, interval) => {
  const pace = new StepPace()
  for (const cost of costs) pace.record(cost)
  expect(pace.stretch(least)).toBe(interval)
})

test.each([
  [10, 100],
  [25, 200],
])('during a drag, steps that cost %i ms are %i ms apart', (cost, interval) => {
  const pace = new StepPace()
  for (let step = 0; step < 5; step += 1) pace.record(cost)
  expect([pace.stretch(100), pace.stretch(100, true)]).toEqual([100, interval])
})

test('the charts lag by the cost of the steps that redraw them, however cheap the others are', () => {
  const pace = new StepPace()
  const play = (chartsCost: number): boolean => {
    for (let step = 0; step < 20; step += 1) step % 4 === 0 ? pace.record(chartsCost, true) : pace.record(20)
    return pace.hasSlowCharts
  }
  expect([play(25), play(70), pace.stretch(100), play(25)]).toEqual([false, true, 100, false])
})
