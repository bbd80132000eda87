import type { Millis } from '../base/units.ts'
import type { BreakingPoint, LabBreakingPoints } from './breaking-point.ts'
import type { Params, Values } from './param.ts'

/**
 * The rule for one of a lab's breaking points, and cases to calculate with it. It becomes the last two steps of the
 * lesson. Every run tests that breaking point. In the texts, `{name}` is a setting of the example or the case.
 */
export interface SizingRule<P extends Params = Params> {
  readonly breakingPoints: LabBreakingPoints<Values<P>>
  readonly point: BreakingPoint['key']
  /** What the rule gives, as it reads after "The": "slowest safe start". */
  readonly name: string
  /** The quantity as it reads between "With" and a value: "a start of". */
  readonly quantityPhrase: string
  /** The clause that describes a passing run, the opposite of `failureText`: "the pod starts without a restart". */
  readonly successText: string
  /** Teaches the rule with the example's settings, in at most 280 characters. */
  readonly text: string
  /**
   * The times at which the slides of `text` show the worked example, run at its limit. The last slide plays to `end`,
   * and the earlier ones are paused at `start`.
   */
  readonly textTimes: { readonly start: Millis; readonly end: Millis }
  /** The rule in words: "initial delay + (failure threshold − 1) × period". */
  readonly formula: string
  /** The rule with a case's settings: "{liveDelay} + ({liveFall} − 1) × {livePeriod}". */
  readonly working: string
  /** The rule as code, in the quantity's unit. */
  limit(values: Values<P>): number
  /** Set if the rule gives the first value that always breaks. Otherwise it gives the last one that always holds. */
  readonly findsBreak?: true
  /** The example's run has its limit times this, and must break. */
  readonly breakingFactor: number
  /** States a case's settings. With `question`, it may have 280 characters. */
  readonly situation: string
  /**
   * A phrase that states the settings which the `working` formula uses, such as "a TTL of {ttl}". A slide puts it
   * between "With" and its question.
   */
  readonly given: string
  readonly question: string
  /** What the example and all cases change in Play's settings. */
  readonly set: Partial<Values<P>>
  readonly example: Partial<Values<P>>
  /** At least three, whose limits are round and differ. */
  readonly cases: readonly Partial<Values<P>>[]
  /** The index of the test run to show, whose timing should be the least favourable. Defaults to 0. */
  readonly testRun?: number
  /** The virtual time at which the runs open, before any fault. Defaults to 0. */
  readonly from?: Millis
  /** How long a run plays on after its failure, so that the picture shows it. Defaults to 0. */
  readonly aftermath?: Millis
}
