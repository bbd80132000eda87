import { formatDuration, formatNumber, type Millis } from '../base/units.ts'
import { labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'
import { getSweepRunScenario, type Sweep, type SweepRunResult } from '../scenario/sweep.ts'
import type { Budget } from '../sim/budget.ts'
import { affordableDuration } from './affordable.ts'
import { type AnyRun, isProbeUnfinished, readProbe, startRun, watchGoals } from './condition.ts'
import { explainExceededLimitSync } from './limit-diagnosis.ts'
import { advanceResumably, type Resumable, runWithinBudget } from './resumable.ts'

/** Default number of points per curve, excluding time 0. */
const POINTS = 60

/**
 * Executes one run of a sweep. Exceeded limits and incompatible settings are reported in the result's `failed` field.
 */
export const measureRun = (lab: AnyLab, sweep: Sweep, number: number, budget?: Budget): SweepRunResult =>
  runWithinBudget(measureRunResumably(lab, sweep, number, budget))

/** Like `measureRun`, but it can continue after the budget expires. */
export function* measureRunResumably(
  named: AnyLab,
  sweep: Sweep,
  number: number,
  budget?: Budget,
): Resumable<SweepRunResult> {
  const { cells, drawn, goals, maxEvents, points, probes, until } = sweep
  const failure = (failed: string): SweepRunResult => ({
    run: number,
    values: probes.map(() => NaN),
    goals: goals.map(({ probe }) => ({ probe, value: NaN, passed: false })),
    failed,
  })
  const scenario = getSweepRunScenario(sweep, number)
  const lab = labOf(named, scenario.params)
  const run = startRun(lab, scenario)
  const moved = Object.keys(cells[number % cells.length] ?? {}).find(
    (name) => run.params[name] !== scenario.params[name],
  )
  if (moved) return failure(`The other settings do not allow this value of “${(lab.params as Params)[moved]?.label}”.`)
  if (maxEvents !== undefined && affordableDuration(lab, scenario, until, maxEvents) < until)
    return failure(
      `A run of ${formatDuration(until)} at this load needs more than ${formatNumber(maxEvents)} events. ` +
        'Lower a rate or a duration.',
    )
  const measured = watchGoals(lab, run, goals)
  const hasCurve = drawn !== undefined && (points !== undefined || number < cells.length)
  const curve = hasCurve && (yield* curveOf(lab, run, probes[0] ?? '', drawn, points, budget))
  if (!(yield* advanceResumably(run, until, budget))) return failure('The time limit was reached.')
  if (run.excess !== undefined) return failure(explainExceededLimitSync(lab, scenario, run, run.excess))
  const unfinished = probes.filter((probe) => isProbeUnfinished(lab, run, probe))
  return {
    run: number,
    values: probes.map((probe) => (unfinished.includes(probe) ? NaN : readProbe(lab, run, probe))),
    ...(unfinished.length > 0 && { unfinished }),
    goals: measured(),
    ...(curve && { curve }),
  }
}

function* curveOf(
  lab: AnyLab,
  run: AnyRun,
  probe: string,
  until: Millis,
  points = POINTS,
  budget?: Budget,
): Resumable<Float64Array> {
  const curve = new Float64Array(points + 1)
  for (let point = 0; point <= points; point += 1) {
    yield* advanceResumably(run, (point * until) / points, budget)
    curve[point] = readProbe(lab, run, probe)
  }
  return curve
}
