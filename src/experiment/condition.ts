import type { Millis } from '../base/units.ts'
import { UNFINISHED } from '../contract/chart.ts'
import type { Measurement } from '../contract/condition.ts'
import { labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { simulationSetup, toInterventions } from '../scenario/run.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { type AnySimulation, Simulation } from '../sim/simulation.ts'

/** The simulation fields that probes read. */
export type ProbeInput = Pick<AnySimulation, 'world' | 'params' | 'now'>

/** Creates a simulation at time 0 with the scenario's acts scheduled. */
export function startRun(lab: AnyLab, scenario: Scenario): AnySimulation {
  const run = new Simulation(simulationSetup(lab, scenario))
  run.plan(toInterventions(lab, scenario))
  return run
}

/** Reads a probe at `time`, which must not be past the next event. Returns NaN for an unknown probe. */
export const readProbe = (lab: AnyLab, { world, params, now }: ProbeInput, probe: string, time: Millis = now): number =>
  labOf(lab, params).probes[probe]?.read(world, params, time) ?? NaN

/** Whether a duration metric, such as time to recover, is still waiting for its end event. */
export const isProbeUnfinished = (lab: AnyLab, { world, params }: ProbeInput, probe: string): boolean =>
  labOf(lab, params).probes[probe]?.unfinished?.(world, params) ?? false

/** Reads the metric value to test against a goal. A duration that has not ended exceeds any upper bound. */
export const readGoalValue = (lab: AnyLab, run: ProbeInput, { probe, atMost }: Goal, time?: Millis): number =>
  atMost !== undefined && isProbeUnfinished(lab, run, probe) ? UNFINISHED : readProbe(lab, run, probe, time)

/** Counts the requests that are still in flight long after they should have completed. */
export const countOverdue = (lab: AnyLab, { world, params, now }: ProbeInput, time: Millis = now): number =>
  labOf(lab, params).overdue?.count(world, params, time) ?? 0

/** Reads every probe at the run's current position. Times until an event that has not happened are `UNFINISHED`. */
export const readAllProbes = (lab: AnyLab, run: AnySimulation): Readonly<Record<string, number>> =>
  Object.fromEntries(
    Object.keys(lab.probes).map((probe) => [
      probe,
      isProbeUnfinished(lab, run, probe) ? UNFINISHED : readProbe(lab, run, probe),
    ]),
  )

/** Whether a value is within a goal's inclusive bounds. NaN never is. */
export const isWithinGoal = (goal: Goal, value: number): boolean =>
  value >= (goal.atLeast ?? -Infinity) && value <= (goal.atMost ?? Infinity)

/** Tracks how long a goal has been met continuously across a run's samples. */
export class GoalTracker {
  readonly goal: Goal
  /** When the probe last entered the bounds. Undefined if the latest sample was outside them. */
  since: Millis | undefined
  #outside = NaN

  constructor(goal: Goal) {
    this.goal = goal
  }

  /** Records the next sample and returns whether the goal is met. */
  sample(time: Millis, value: number): boolean {
    if (isWithinGoal(this.goal, value)) this.since ??= time
    else {
      this.since = undefined
      this.#outside = value
    }
    return this.holds(time, value)
  }

  /** Whether the goal is met by a value read at or after the latest sample. */
  holds(time: Millis, value: number): boolean {
    return isWithinGoal(this.goal, value) && time - (this.since ?? time) >= (this.goal.for ?? 0)
  }

  /** Evaluates the goal with the run's final value. */
  measured(time: Millis, value: number): Measurement {
    const passed = this.holds(time, value)
    return { probe: this.goal.probe, value: passed || !isWithinGoal(this.goal, value) ? value : this.#outside, passed }
  }
}
