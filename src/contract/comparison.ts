import type { Params, Values } from './param.ts'
import type { Numbers } from './run-state.ts'

/** What a run was put through in the period that is compared. */
export interface Situation<P extends Params = Params> {
  /** The settings at the end. */
  readonly params: Values<P>
  /** Whether one of these acts was used. */
  readonly did: (...acts: readonly string[]) => boolean
  /** Whether the settings passed this test at any time. */
  readonly had: (test: (params: Values<P>) => boolean) => boolean
}

/** Two runs of which the one with the mechanism gained nothing. */
export interface Evidence<P extends Params = Params> extends Situation<P> {
  /** The figures and causes of the lab's `without`, in the run with the mechanism. */
  readonly own: Numbers
  /** The same in the run without it. */
  readonly other: Numbers
}

/** A further mechanism of a lab, which the walkthrough takes away if the incident was about it. */
export interface Removable<P extends Params = Params> {
  /** As it reads after "with" or "without": "the failure detector". */
  readonly name: string
  /** The settings that turn it off. */
  readonly set: Partial<Values<P>>
  /** The key of the figure that it improves, among the `furtherGains` of the lab's `without`. */
  readonly gain: string
  /** What it needs in order to help, as a sentence that follows a missing gain. */
  readonly hint: string
  applies(situation: Situation<P>): boolean
}

/** What a lab adds to its `without` to conclude an incident. A lab's `comparison.ts` exports it as `comparison`. */
export interface LabComparison<P extends Params = Params> {
  readonly removables?: readonly Removable<P>[]
  /**
   * Why the built-in mechanism did harm, if the figures record that, in at most 16 words. The amount is told after it.
   */
  explainHarm?(evidence: Evidence<P>): string | false
  /** Why it could not help and when it does, if the figures and the situation show that, in at most 25 words. */
  explainNoGain?(evidence: Evidence<P>): string | false
}
