import type { AnyLab } from '../../contract/lab.ts'
import type { SweepMap } from '../../contract/map.ts'
import { defaults, type Params } from '../../contract/param.ts'
import type { CsvField } from '../csv.ts'
import type { Scenario } from '../scenario.ts'
import { cartesianCells, groupByCell, type Sweep, type SweepRunResult } from './sweep.ts'

/** The definition of a two-parameter sweep (a heat map) of any lab. */
export type AnySweepMap = SweepMap<Params>

/** The values of a map's two parameters. */
export type MapCoordinate = readonly [x: number, y: number]

/** Builds a cell's scenario from the user's settings. The seed defaults to the map's first. */
export function cellScenario(
  lab: AnyLab,
  { acts, drawActs, seeds, set, x, y }: AnySweepMap,
  params: Scenario['params'],
  [column, row]: MapCoordinate,
  seed = seeds[0] ?? 1,
): Scenario {
  const own = { ...(set as Scenario['params'] | undefined), [x.param]: column, [y.param]: row }
  return {
    lab: lab.id,
    semantics: lab.semantics,
    seed,
    params: { ...defaults(lab.params as Params), ...params, ...own },
    acts: [...acts, ...(drawActs?.(seed) ?? [])].sort((a, b) => a.at - b.at),
  }
}

/** Builds a map's sweep. It does not depend on the user's values for the two axis parameters. */
export const createMapSweep = (lab: AnyLab, map: AnySweepMap, params: Scenario['params']): Sweep => ({
  scenarios: map.seeds.map((seed) => cellScenario(lab, map, params, [0, 0], seed)),
  cells: cartesianCells([map.x, map.y]),
  until: map.until,
  probes: [map.probe],
  goals: map.classes.flatMap(({ goals }) => goals),
  drawn: map.drawn,
})

/** The aggregated result of one map cell. */
export interface SweepMapCell {
  readonly x: number
  readonly y: number
  /**
   * Index of the cell's outcome category in the map's `classes`: the highest over all seeds, or −1 without a result.
   */
  readonly found: number
  /** The number of seeds in that category, and the number that ran. */
  readonly seeds: readonly [found: number, played: number]
  /** Index of the first run whose outcome is in the category `found`. */
  readonly run: number
  /** Evenly spaced samples of the map's probe for the first seed. Empty until that seed has run. */
  readonly curve: Float64Array
}

/** Aggregates the results so far into cells, in row-major order from the smallest values. */
export const summarizeMapCells = (
  map: AnySweepMap,
  sweep: Sweep,
  results: readonly SweepRunResult[],
): readonly SweepMapCell[] =>
  groupByCell(sweep, results).map((runs, cell) => {
    const found = Math.max(-1, ...runs.map((run) => classOf(map, run)))
    const alike = runs.filter((run) => classOf(map, run) === found)
    return {
      x: Number(sweep.cells[cell]?.[map.x.param]),
      y: Number(sweep.cells[cell]?.[map.y.param]),
      found,
      seeds: [alike.length, runs.length],
      run: alike[0]?.run ?? cell,
      curve: runs[0]?.curve ?? new Float64Array(),
    }
  })

function classOf({ classes }: AnySweepMap, result: SweepRunResult): number {
  if (result.failed !== undefined) return -1
  const measured = [...result.goals]
  return classes.findIndex(({ goals }) => measured.splice(0, goals.length).every(({ passed }) => passed))
}

/** Returns a header row and one row per cell with its coordinates, category and seed counts. */
export const mapCellsToTable = (
  { classes, x, y }: AnySweepMap,
  cells: readonly SweepMapCell[],
): readonly (readonly CsvField[])[] => [
  [x.param, y.param, 'class', 'seedsInClass', 'seeds'],
  ...cells.map((cell) => [cell.x, cell.y, classes[cell.found]?.label ?? '', ...cell.seeds]),
]
