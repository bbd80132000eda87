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

/** The runs with and without the mechanism. */
export interface Evidence<P extends Params = Params> extends Situation<P> {
  /** The figures and causes of the lab's `without`, in the run with the mechanism. */
  readonly own: Numbers
  /** The figures and causes of the lab's `without`, in the run without the mechanism. */
  readonly other: Numbers
}

/** A further mechanism of a lab, which a comparison can take away. The walkthrough does if it `applies`. */
export interface Removable<P extends Params = Params> {
  /** As it reads after "with" or "without": "the failure detector". */
  readonly name: string
  /** The settings that turn it off. */
  readonly set: Partial<Values<P>>
  /** The key of the figure that it improves, among the `furtherGains` of the lab's `without`. */
  readonly gain: string
  /** What the mechanism needs in order to help. This sentence is shown if it gained nothing. */
  readonly hint: string
  applies(situation: Situation<P>): boolean
}

/** What a lab adds to its `without` to conclude an incident. A lab's `comparison.ts` exports it as `comparison`. */
export interface LabComparison<P extends Params = Params> {
  /** What the selected mechanism is for, in at most 11 words. It follows a gain or a reason. */
  purpose?(params: Values<P>): string
  readonly removables?: readonly Removable<P>[]
  /**
   * The key of a figure or cause that counts the mechanism's interventions, if the runs would otherwise meet different
   * faults. The second run then keeps the mechanism until just before the first.
   */
  keepUntil?(situation: Situation<P>): string | false
  /** What the built-in mechanism is for and why it did harm, if the figures record that. It leaves room for the amount. */
  explainHarm?(evidence: Evidence<P>): string | false
  /** Like `explainHarm`, but for a price that dwarfs any gain, which is then told as harm. */
  explainPrice?(evidence: Evidence<P>): string | false
  /** Why the mechanism could not help, if the evidence shows that, in at most 14 words. It explains no loss above 3%. */
  explainNoGain?(evidence: Evidence<P>): string | false
}
