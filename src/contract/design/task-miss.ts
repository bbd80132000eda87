import type { Claim } from '../lesson-step.ts'
import type { Condition } from '../preset.ts'

/** One way to miss a requirement. */
export interface TaskMiss {
  /** This explanation is shown if all of these hold at the end of the run and no earlier one applies. */
  readonly when: readonly Claim[]
  /**
   * What went wrong and why. It must be true of every run that reaches it. `{name}` is a value at the end of the run.
   * In a diagram task, `{state}` is the name of the learner's state at `showAt`.
   */
  readonly text: string
  /** The failing run opens where this first holds. */
  readonly showAt?: Condition
}
