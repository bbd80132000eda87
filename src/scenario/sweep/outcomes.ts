import type { AnyLab } from '../../contract/lab.ts'
import { getParam, roundToGrid } from '../../contract/param.ts'
import type { LabTools } from '../../contract/tools.ts'
import type { Scenario } from '../scenario.ts'
import { cartesianCells, groupByCell, type Sweep, type SweepRunResult } from './sweep.ts'

/** An outcome curve with its parameter types erased. */
export type AnyOutcomeCurve = NonNullable<LabTools['curves']>[number]

/** Builds a curve's sweep. It does not depend on the user's value for the swept parameter. */
export function createOutcomeSweep(lab: AnyLab, curve: AnyOutcomeCurve, settings: Scenario['params']): Sweep {
  const { acts, outcomes, param, seeds, set } = curve
  const values = [...new Set(curve.values(settings).map((value) => roundToGrid(getParam(lab, param), value)))]
  const params = { ...settings, ...set, [param]: values[0] } as Scenario['params']
  const scenario = { lab: lab.id, semantics: lab.semantics, params, acts }
  return {
    scenarios: Array.from({ length: seeds }, (_, index) => ({ ...scenario, seed: index + 1 })),
    cells: cartesianCells([{ param, values }]),
    until: curve.until(params),
    probes: outcomes,
    goals: [],
  }
}

/**
 * Returns each cell's setting and the fraction of its runs with each outcome. Fractions are NaN until a run finishes.
 */
export const outcomeRatios = (sweep: Sweep, results: readonly SweepRunResult[]): Readonly<Record<string, number>>[] =>
  groupByCell(
    sweep,
    results.filter(({ failed }) => failed === undefined),
  ).map((runs, cell) => {
    const shares = sweep.probes.map((probe, i) => [
      probe,
      runs.filter(({ values }) => values[i] === 1).length / runs.length,
    ])
    return { ...sweep.cells[cell], ...Object.fromEntries(shares) }
  })
