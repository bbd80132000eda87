import type { Millis } from '../base/units.ts'
import { UNFINISHED } from '../contract/chart.ts'
import type { Measurement } from '../contract/condition.ts'
import { labOf } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { countOverdue, GoalTracker, isWithinGoal, type ProbeInput, readGoalValue, readProbe } from './condition.ts'

/** Reads what a probe would be if the overdue requests never got a response. That makes a latency `UNFINISHED`. */
export function readWorstCase(lab: AnyLab, run: ProbeInput, probe: string, now: Millis = run.now): number {
  const value = readProbe(lab, run, probe, now)
  const worstCase = labOf(lab, run.params).overdue?.worstCases[probe]
  const count = worstCase ? countOverdue(lab, run, now) : 0
  return worstCase && count > 0 ? worstCase(value, { count, world: run.world, params: run.params, now }) : value
}

/**
 * Like `readGoalValue`, but a value must also meet the goal in its worst case. Overdue requests never help to meet one.
 */
export function readVerdictValue(lab: AnyLab, run: ProbeInput, goal: Goal, time?: Millis): number {
  const value = readGoalValue(lab, run, goal, time)
  if (value === UNFINISHED || !lab.overdue) return value
  const worst = readWorstCase(lab, run, goal.probe, time)
  return isWithinGoal(goal, worst) ? value : worst
}

/** Evaluates a tracked goal at the run's current position. */
export function measureGoal(lab: AnyLab, run: ProbeInput, tracker: GoalTracker): Measurement {
  const measured = tracker.measured(run.now, readVerdictValue(lab, run, tracker.goal))
  const { probe, value, passed } = measured
  const isAffected = lab.overdue?.worstCases[probe] !== undefined
  const overdue = isAffected && !passed ? countOverdue(lab, run) : 0
  const measurement = overdue > 0 ? { ...measured, overdue } : measured
  const unfinished = value === UNFINISHED && (isAffected || lab.probes[probe]?.unfinished !== undefined)
  return unfinished ? { ...measurement, value: readProbe(lab, run, probe), unfinished } : measurement
}

/** Tracks goals from the start of a run, replacing its observer. Returns a function that evaluates them. */
export function watchGoals(lab: AnyLab, run: AnySimulation, goals: readonly Goal[]): () => readonly Measurement[] {
  const watches = goals.map((goal) => new GoalTracker(goal))
  const lasting = watches.filter(({ goal }) => goal.for)
  function sampled(time: Millis): void {
    for (const watch of lasting) watch.sample(time, readVerdictValue(lab, run, watch.goal, time))
  }
  run.observer = lasting.length > 0 ? { sampled } : undefined
  return () => watches.map((watch) => measureGoal(lab, run, watch))
}
