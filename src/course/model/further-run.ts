import type { Millis } from '../../base/units.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { Goal, PlannedAct } from '../../contract/preset.ts'
import type { DiagramRequirement } from './course-task.ts'

/** The number of seeds on which each further run is tested. */
export const FURTHER_SEEDS = 2

/** A test of the other side of a trade-off: the incident varied, a normal day, or the opposite fault. */
export interface FurtherRun {
  /** Shown as a goal. It states the situation and every limit. */
  readonly title: string
  /** Applies on top of the challenge's fixed settings. */
  readonly fixed?: ParamValues
  readonly acts: readonly PlannedAct[]
  readonly until: Millis
  readonly goals: readonly Goal[]
  /** What went wrong. It must be true of every run that misses a goal. `{name}` is a value of that run. */
  readonly miss: string
}

/** What a lab's challenges require once their goals are met, by their keys. A check stops at the first failure. */
export interface FurtherRuns {
  readonly challenges?: Readonly<Record<string, readonly FurtherRun[]>>
  /** Of a numbered task's requirement, only the scripts run. */
  readonly designs?: Readonly<Record<string, readonly (FurtherRun | DiagramRequirement)[]>>
}
