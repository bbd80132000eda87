import { expect, test } from 'vitest'
import { defaults } from '../../../src/contract/param.ts'
import { readAllProbes } from '../../../src/experiment/condition.ts'
import { rateAt } from '../../../src/kits/load.ts'
import { partRegistry } from '../../../src/labs/feedback-loops/diagrams/parts.ts'
import { feedbackLoops as lab } from '../../../src/labs/feedback-loops/lab.ts'
import { type FeedbackEvent, model } from '../../../src/labs/feedback-loops/model/index.ts'
import { type FeedbackParams, params } from '../../../src/labs/feedback-loops/params.ts'
import { recoverySweepMap } from '../../../src/labs/feedback-loops/tools.ts'
import type { AnySweepMap } from '../../../src/scenario/sweep/cell.ts'
import type { Intervention } from '../../../src/sim/model.ts'
import { Simulation } from '../../../src/sim/simulation.ts'
import { mapCoordinates, measureMapCell } from '../../experiment/map-cells.ts'

type Acts = readonly Intervention<FeedbackParams, FeedbackEvent>[]

const pause = (lasts: number): Acts => [{ at: 3000, event: { type: 'pauses', lasts } }]

/** Successful requests between two times, which are in seconds. */
function answered(set: Partial<FeedbackParams>, acts: Acts, from: number, until: number, seed: number): number {
  const run = new Simulation({ model, params: { ...defaults(params), ...set }, seed, parts: partRegistry.names.length })
  run.plan(acts)
  run.advance({ time: from * 1000, event: Infinity })
  const before = run.world.answered
  run.advance({ time: until * 1000, event: Infinity })
  return run.world.answered - before
}

test.each([1, 2, 3, 4, 5])('with one retry, recovers from a 1 s pause but not a 2 s pause (seed %i)', (seed) => {
  expect(answered({}, pause(1000), 20, 40, seed)).toBeGreaterThan(3600)
  expect(answered({}, pause(2000), 6, 90, seed)).toBe(0)
  expect(answered({ late: 'none' }, pause(2000), 20, 40, seed)).toBeGreaterThan(3600)
})

test('emptying the queue ends the storm', () => {
  const acts: Acts = [...pause(2000), { at: 20_000, event: { type: 'empties', lasts: 0 } }]
  expect(answered({}, acts, 30, 40, 1)).toBeGreaterThan(1800)
  expect(answered({}, pause(2000), 30, 40, 1)).toBe(0)
})

test('losing capacity under load sustains a collapse without retries', () => {
  const set = { late: 'none', waiting: 'taken', strength: 1, actsAfter: 1000 } as const
  expect(answered(set, pause(500), 20, 40, 1)).toBeGreaterThan(3600)
  expect(answered(set, pause(2000), 20, 90, 1)).toBe(0)
})

test('a surge doubles the load for its duration', () => {
  const surge: Acts = [{ at: 1000, event: { type: 'surges', lasts: 5000 } }]
  const even = { arrivalRate: 100, arrivals: 'even' } as const
  expect(answered(even, surge, 0, 10, 1) - answered(even, [], 0, 10, 1)).toBe(500)
})

test.each([1, 2, 3])('collapses above 300 requests/s and recovers below 150 (seed %i)', (seed) => {
  const values = { ...defaults(params), ...lab.presets.find(({ key }) => key === 'there-and-back')?.params }
  const run = new Simulation({ model, params: values, seed, parts: partRegistry.names.length })
  const collapsedAt: number[] = []
  for (let time = 0; time <= values.peakPeriod; time += 1000) {
    run.advance({ time, event: Infinity })
    if (run.world.state === 'collapsed') collapsedAt.push(rateAt(values, time))
  }
  expect(collapsedAt[0]).toBeGreaterThan(300)
  expect(collapsedAt.at(-1)).toBeLessThan(150)
  expect(run.world.state).toBe('steady')
})

test('the map shows recovery exactly where load × (1 + retries) is below capacity', () => {
  const cells = mapCoordinates(recoverySweepMap as AnySweepMap)
  const recovered = cells.filter(
    (cell) => measureMapCell(lab, recoverySweepMap as AnySweepMap, defaults(params), cell).found === 0,
  )
  expect(recovered).toEqual(cells.filter(([load, retries]) => load * (1 + retries) < 300))
})

test('pending requests count as neither succeeded nor failed', () => {
  const run = new Simulation({ model, params: defaults(params), seed: 1, parts: partRegistry.names.length })
  run.plan(pause(2000))
  run.advance({ time: 4900, event: Infinity })
  const { late, pending, share } = readAllProbes(lab, run)
  expect([share, late]).toEqual([1, 0])
  expect(pending).toBeGreaterThan(300)
})

test.each([330, 600])('a throttle on latency ends a collapse and settles near capacity at %i/s', (arrivalRate) => {
  expect(answered({ arrivalRate, room: 500 }, [{ at: 15_000, set: { late: 'limit' } }], 20, 30, 1)).toBeGreaterThan(
    2900,
  )
})
