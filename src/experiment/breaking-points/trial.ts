// Plays one trial of a breaking point.
import type { Millis } from '../../base/units.ts'
import type { Outcome, Trial } from '../../contract/breaking-point.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Condition } from '../../contract/preset.ts'
import type { PlannedTrial } from '../../scenario/breaking-points/trial-plan.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { conditionChecker, startRun } from '../condition.ts'
import type { Work } from './boundary.ts'

/** A trial yields after this many steps, which take a few milliseconds. */
const STEPS_PER_SLICE = 20_000
/** A trial's conditions are checked at every sample, but in a long trial only this often. */
const MAX_CHECKS = 3000

export interface PlayedTrial {
  readonly outcome: Outcome
  /** When the outcome was decided. */
  readonly time: Millis
}

/** How many more events and samples the trials may take. Counting them, and not the time, makes every machine agree. */
export interface Allowance {
  steps: number
}

/** A trial could not be played to its end, so nothing is known about its value. */
export class UnfinishedTrialError extends Error {}

/** Advances a run by one step. Throws if it exceeds the allowance or a limit of the simulation. */
function advance(run: AnySimulation, time: Millis, allowance: Allowance): void {
  const before = run.number
  run.advance({ time, event: Infinity }, { events: allowance.steps })
  allowance.steps -= run.number - before + 1
  if (run.halted) throw new UnfinishedTrialError('A trial stopped before its end, so this limit is unknown.')
  if (run.excess !== undefined || allowance.steps <= 0)
    throw new UnfinishedTrialError('The trials take too long with these settings, so this limit is unknown.')
}

/** Returns the outcome of a trial that reached its end without meeting a condition. */
function judgeAbsence({ failure, success }: Trial): Outcome {
  if (failure && success) throw new UnfinishedTrialError('A trial neither held nor broke, so this limit is unknown.')
  return success ? 'broke' : 'held'
}

/** Plays a trial until it is decided. Throws `UnfinishedTrialError` if it cannot be. */
export function* playTrial(lab: AnyLab, trial: PlannedTrial, allowance: Allowance): Work<PlayedTrial> {
  const run = startRun(lab, trial.scenario)
  const watch = (condition?: Condition) => (condition ? conditionChecker(lab, run, condition) : () => false)
  const hasSucceeded = watch(trial.success)
  const isHarmed = watch(trial.harm)
  const failures = (trial.failure ?? []).map(watch)
  const step = lab.sampleInterval * Math.ceil(trial.until / lab.sampleInterval / MAX_CHECKS)
  let harmedAt: Millis | undefined
  while (run.now < trial.until) {
    const slice = Math.floor(allowance.steps / STEPS_PER_SLICE)
    advance(run, Math.min(run.now + step, trial.until), allowance)
    if (failures.some((hasFailed) => hasFailed())) return { outcome: 'broke', time: run.now }
    if (hasSucceeded()) return { outcome: 'held', time: run.now }
    if (harmedAt === undefined && isHarmed()) harmedAt = run.now
    if (Math.floor(allowance.steps / STEPS_PER_SLICE) < slice) yield
  }
  return harmedAt === undefined
    ? { outcome: judgeAbsence(trial), time: run.now }
    : { outcome: 'unclear', time: harmedAt }
}
