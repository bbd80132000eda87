// Builds and plays one trial of a breaking point.
import type { Millis } from '../../base/units.ts'
import type { BreakingPoint, Trial } from '../../contract/breaking-point.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { applyDependentBounds, type ParamValues } from '../../contract/param.ts'
import { type Scenario, sortActs } from '../../scenario/scenario.ts'
import { conditionChecker, startRun } from '../condition.ts'
import type { Outcome, Work } from './boundary.ts'

/** Its multiples spread evenly between 0 and 1, however many are taken. */
const GOLDEN_RATIO = 0.618033988749895
/** A trial yields after this many steps, which take a few milliseconds. */
const STEPS_PER_SLICE = 20_000

/** A trial with the scenario that plays it. */
export type PlannedTrial = Trial & { readonly scenario: Scenario }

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

/** Leaves out the settings without a value. */
export const withValues = (params: ParamValues, changes: Partial<ParamValues> = {}): ParamValues => ({
  ...params,
  ...Object.fromEntries(Object.entries(changes).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]]))),
})

/** Plans the trial with this index. Each index has its own seed and timing, which are the same for every value. */
export function planTrial(
  lab: AnyLab,
  point: BreakingPoint,
  params: ParamValues,
  value: number,
  index: number,
): PlannedTrial {
  const { quantity } = point
  const varied = quantity.kind === 'setting' ? { [quantity.key]: value } : {}
  const trial = point.trial({ ...params, ...varied }, value, (0.5 + index * GOLDEN_RATIO) % 1)
  const scenario = {
    lab: lab.id,
    semantics: lab.semantics,
    seed: index + 1,
    params: applyDependentBounds(lab.params, { ...withValues(params, trial.set), ...varied }),
    acts: sortActs(trial.acts ?? []),
  }
  return { ...trial, scenario }
}

/** Plays a trial sample by sample until it is decided. Throws if it exceeds the allowance or a limit of the simulation. */
export function* playTrial(lab: AnyLab, trial: PlannedTrial, allowance: Allowance): Work<PlayedTrial> {
  const run = startRun(lab, trial.scenario)
  const isDecided = conditionChecker(lab, run, 'success' in trial ? trial.success : trial.failure)
  const isHarmed = 'harm' in trial ? conditionChecker(lab, run, trial.harm) : undefined
  let harmedAt: Millis | undefined
  while (run.now < trial.until) {
    const [events, slice] = [run.number, Math.floor(allowance.steps / STEPS_PER_SLICE)]
    const time = Math.min(run.now + lab.sampleInterval, trial.until)
    run.advance({ time, event: Infinity }, { events: allowance.steps })
    allowance.steps -= run.number - events + 1
    if (run.halted) throw new UnfinishedTrialError('A trial stopped before its end, so this limit is unknown.')
    if (run.excess !== undefined || allowance.steps <= 0)
      throw new UnfinishedTrialError('The trials take too long with these settings, so this limit is unknown.')
    if (isDecided()) return { outcome: 'success' in trial ? 'held' : 'broke', time: run.now }
    if (harmedAt === undefined && isHarmed?.()) harmedAt = run.now
    if (Math.floor(allowance.steps / STEPS_PER_SLICE) < slice) yield
  }
  if (harmedAt !== undefined) return { outcome: 'unclear', time: harmedAt }
  return { outcome: 'success' in trial ? 'broke' : 'held', time: run.now }
}
