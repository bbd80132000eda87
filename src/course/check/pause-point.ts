import type { Millis } from '../../base/units.ts'
import { labOf } from '../../contract/derive.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { PausePointRun } from '../../contract/lesson-step.ts'
import { playTestRun } from '../../experiment/breaking-points/test-run.ts'
import { readAllProbes, startRun } from '../../experiment/condition.ts'
import { runToCondition } from '../../experiment/run-to-condition.ts'
import type { PlannedTestRun } from '../../scenario/breaking-points/test-run-plan.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import type { PausePointResult, RunReadings } from '../model/claim.ts'
import { buildScenario, withBaseline } from '../model/scenario-spec.ts'

/** Default for the maximum virtual time to wait for a pause point. */
const MAX_PAUSE_TIME: Millis = 3_600_000
/** The events and samples that a test run may take, which is a few seconds of work. */
const MAX_TEST_RUN_STEPS = 10_000_000

/** Reads everything that claims and texts can refer to, at the run's current position. */
export function takeReadings(named: AnyLab, run: AnySimulation): RunReadings {
  const lab = labOf(named, run.params)
  const { counts, lastTime } = run.tally
  const byPart = (read: (part: number) => number): Record<string, number> =>
    Object.fromEntries(lab.partRegistry.names.map((name, part) => [name, read(part)]))
  return {
    params: run.params,
    probes: readAllProbes(lab, run),
    counts: byPart((part) => counts[part] ?? 0),
    lastTimes: byPart((part) => (counts[part] ? (lastTime[part] ?? NaN) : NaN)),
    states: lab.diagrams.flatMap(({ key, highlight }) =>
      highlight(run.world, run.params, run.now).current.map((state) => `${key}.${state}`),
    ),
  }
}

/** Returns a run's current position and readings. */
export const measureRun = (lab: AnyLab, run: AnySimulation): PausePointResult => ({
  position: run.position,
  here: takeReadings(lab, run),
})

/** Measures a breaking point's test run once it is decided. */
function measureTestRun(lab: AnyLab, testRun: PlannedTestRun, aftermath: Millis): PausePointResult {
  const work = playTestRun(lab, testRun, { steps: MAX_TEST_RUN_STEPS })
  let step = work.next()
  while (!step.done) step = work.next()
  const run = startRun(lab, testRun.scenario)
  const { outcome, time } = step.value
  run.advance({ time: outcome === 'broke' ? time + aftermath : time, event: Infinity })
  return { ...measureRun(lab, run), outcome }
}

/**
 * Runs a scenario to its pause point, and its baseline to the same time. Returns undefined if the pause point is
 * not reached by `until`.
 */
export function runToPausePoint(
  lab: AnyLab,
  { scenario: spec, pauseAt, baseline, testRun }: PausePointRun,
  until: Millis = MAX_PAUSE_TIME,
): PausePointResult | undefined {
  const scenario = buildScenario(lab, spec)
  if (testRun) return measureTestRun(lab, { ...testRun, scenario }, testRun.aftermath)
  const run = runToCondition(lab, scenario, pauseAt, until)
  if (!run) return undefined
  const result = measureRun(lab, run)
  if (!baseline) return result
  const other = startRun(lab, withBaseline(scenario, baseline))
  other.advance({ time: run.now, event: Infinity })
  return { ...result, against: takeReadings(lab, other) }
}
