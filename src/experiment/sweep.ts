import { formatDuration, formatNumber } from '../base/units.ts'
import { UNFINISHED } from '../contract/chart.ts'
import { labOf, withSpecDefaults } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'
import { readOutcome } from '../contract/without.ts'
import { getSweepRunScenario, type Sweep, type SweepRunResult } from '../scenario/sweep/sweep.ts'
import type { Budget } from '../sim/budget.ts'
import { affordableDuration } from './affordable.ts'
import { countOverdue, isProbeUnfinished, readProbe } from './condition.ts'
import { recordCurves, releaseSweepRun, startSweepRun } from './curves.ts'
import { explainExceededLimitSync } from './limit-diagnosis.ts'
import { readWorstCase, watchGoals } from './measure-goals.ts'
import { watchOverlooked } from './overlooked.ts'
import { advanceResumably, type Resumable, runWithinBudget } from './resumable.ts'

const NO_CURVES = { curves: undefined, phases: [], unsettled: undefined, hasEndedEarly: false }
const OUT_OF_TIME = 'The time limit was reached.'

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
  const listed = getSweepRunScenario(sweep, number)
  const scenario = { ...listed, params: withSpecDefaults(named, listed.params) }
  const lab = labOf(named, scenario.params)
  const run = startSweepRun(lab, scenario, sweep)
  run.isMeasuredOnly = sweep.isMeasuredOnly === true
  const moved = Object.keys(cells[number % cells.length] ?? {}).find(
    (name) => run.params[name] !== scenario.params[name],
  )
  if (moved) return failure(`The other settings do not allow this value of “${(lab.params as Params)[moved]?.label}”.`)
  const affordable =
    maxEvents === undefined ? until : yield* affordableDuration(lab, scenario, until, maxEvents, budget)
  if (affordable === undefined) return failure(OUT_OF_TIME)
  if (maxEvents !== undefined && affordable < until)
    return failure(
      `A run of ${formatDuration(until)} at this load needs more than ${formatNumber(maxEvents)} events. ` +
        'Lower a rate or a duration.',
    )
  if (sweep.eventLimit !== undefined) {
    while (run.advance({ time: until, event: sweep.eventLimit }, budget) === 'behind')
      if (yield) return failure(OUT_OF_TIME)
    if (run.now < until) return failure(`The run did not end within ${formatNumber(sweep.eventLimit)} events.`)
  }
  const measured = watchGoals(lab, run, goals)
  const listOverlooked = watchOverlooked(lab, run, goals)
  const hasCurve = drawn !== undefined && (points !== undefined || number < cells.length)
  const { curves, hasEndedEarly, phases, unsettled } = hasCurve
    ? yield* recordCurves(lab, run, scenario, sweep, budget)
    : NO_CURVES
  if (!hasEndedEarly && !(yield* advanceResumably(run, until, budget))) return failure(OUT_OF_TIME)
  if (run.halted) return { ...failure(run.halted.message), isCodeFailure: true }
  if (run.excess !== undefined) return failure(explainExceededLimitSync(lab, scenario, run, run.excess))
  const read = sweep.ignoresOverdue ? readProbe : readWorstCase
  const values = probes.map((probe) => (isProbeUnfinished(lab, run, probe) ? UNFINISHED : read(lab, run, probe)))
  const isTimed = (probe: string): boolean => lab.probes[probe]?.unit === 'ms'
  const unfinished = probes.filter((probe, i) => values[i] === UNFINISHED && isTimed(probe))
  const overdue = probes.some((probe) => lab.overdue?.worstCases[probe]) ? countOverdue(lab, run) : 0
  const measurements = measured()
  const overlooked = listOverlooked()
  const figures = sweep.hasFigures && lab.play && readOutcome(lab.play.without, run).figures
  releaseSweepRun(run, scenario, sweep)
  return {
    run: number,
    values: probes.map((probe, i) => (unfinished.includes(probe) ? NaN : values[i]!)),
    ...(unfinished.length > 0 && { unfinished }),
    ...(overdue > 0 && { overdue }),
    goals: measurements,
    ...(overlooked.length > 0 && { overlooked }),
    ...(figures && { figures }),
    ...(phases.length > 0 && { phases }),
    ...(unsettled && { unsettled }),
    ...(curves && (sweep.sampled ? { curves } : { curve: curves[0]! })),
  }
}
