import type { AnyLab } from '../../src/contract/lab.ts'
import { measureRun } from '../../src/experiment/sweep.ts'
import type { Scenario } from '../../src/scenario/scenario.ts'
import {
  type AnySweepMap,
  createMapSweep,
  type MapCoordinate,
  type SweepMapCell,
  summarizeMapCells,
} from '../../src/scenario/sweep/cell.ts'
import { listRunIndexes } from '../../src/scenario/sweep/sweep.ts'

/** Runs all seeds at one map coordinate, which need not be on the map's grid. */
export function measureMapCell(
  lab: AnyLab,
  map: AnySweepMap,
  params: Scenario['params'],
  [x, y]: MapCoordinate,
): SweepMapCell {
  const sweep = { ...createMapSweep(lab, map, params), cells: [{ [map.x.param]: x, [map.y.param]: y }] }
  const results = listRunIndexes(sweep).map((run) => measureRun(lab, sweep, run))
  return summarizeMapCells(map, sweep, results)[0] as SweepMapCell
}

/** Returns the coordinates of all cells in row-major order. */
export const mapCoordinates = ({ x, y }: AnySweepMap): readonly MapCoordinate[] =>
  y.values.flatMap((row) => x.values.map((column) => [column, row] as const))
