import { expect, test } from 'vitest'
import type { ParamValues } from '../../../src/contract/param.ts'
import { measureRun } from '../../../src/experiment/sweep.ts'
import { oscillation } from '../../../src/labs/oscillation/lab.ts'
import { stabilityMap } from '../../../src/labs/oscillation/tools.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { type AnySweepMap, createMapSweep, summarizeMapCells } from '../../../src/scenario/sweep/cell.ts'
import { listRunIndexes } from '../../../src/scenario/sweep/sweep.ts'

const { x, y } = stabilityMap
const extremes = { ...stabilityMap, x: { ...x, values: [0.05, 1.9] }, y: { ...y, values: [0] } } as AnySweepMap

/** Returns the map's note, and its categories for the lowest and highest gain without delay. */
function readMap(set: ParamValues) {
  const params = { ...presetScenario(oscillation).params, ...set }
  const sweep = createMapSweep(oscillation, extremes, params)
  const results = listRunIndexes(sweep).map((run) => measureRun(oscillation, sweep, run))
  const cells = summarizeMapCells(extremes, sweep, results).map(({ found }) => stabilityMap.classes[found]?.key)
  return { cells, note: stabilityMap.note?.(params as never) }
}

test('the map explains how PID differs from P at both ends of the gain axis', () => {
  expect(readMap({ rule: 'share' })).toEqual({ cells: ['calm', 'rings'], note: undefined })
  expect(readMap({ rule: 'trend', integralTime: 80 })).toEqual({
    cells: ['rings', 'swings'],
    note: expect.stringMatching(
      /PID with integral time 80 and derivative time 2.*overshoot.*unstable without any delay/,
    ),
  })
})
