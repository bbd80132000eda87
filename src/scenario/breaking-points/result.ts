import type { Millis, Unit } from '../../base/units.ts'
import type { Quantity, RatePeriod } from '../../contract/breaking-point.ts'
import type { LimitRange } from '../../contract/limit.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { OtherRun, Scenario, SharedScenario } from '../scenario.ts'
import { LAST_EVENT } from '../valid-values.ts'

/** A tested load or fault size, such as a startup time of 30 s, with one of the simulations that tested it. */
export interface TestedValue {
  /**
   * The tested amount, in the unit of what the search varies. A duration is in milliseconds, and a ratio from 0 to 1.
   */
  readonly value: number
  readonly scenario: Scenario
  /** The simulated time at which to show the run: when it passed, failed or first showed a lesser harm, or later. */
  readonly time: Millis
}

/** A tested load or fault size at which the system fails, with a passing run to show beside it. */
export interface FailingValue extends TestedValue {
  /** How to turn this failing simulation into the one at the last passing value. Absent if no value passes. */
  readonly other?: OtherRun | undefined
}

/** The tested load or fault sizes on either side of a breaking point: the last that passes and the first that fails. */
export interface FoundValues {
  /** The most severe tested value up to which every simulation passed. Null if even the mildest did not always pass. */
  readonly holds: TestedValue | null
  /** The mildest tested value at which every simulation failed, past the values that pass. Null if there is none. */
  readonly breaks: FailingValue | null
  /** The mildest tested value at which some simulations did not pass. Null if some value failed in all of them. */
  readonly breaksSometimes: FailingValue | null
  /** The calculated limit, if a formula gives one. The other values are then examples on either side of it. */
  readonly limit?: LimitRange
}

/** How many of the repeated simulations of one load or fault size failed. */
export interface FailureCount {
  readonly value: number
  readonly failed: number
  readonly runs: number
}

/**
 * The result of a second search with alternative settings, which found a failure where the user's settings had none.
 */
export interface WhatIfResult extends FoundValues {
  /** The clause that introduces the alternative settings: "If liveness checks the database". */
  readonly text: string
  readonly settings: ParamValues
  readonly failure: string
}

/** What the search found for one breaking point, as plain data. `describeBreakingPoint` turns it into sentences. */
export interface BreakingPointResult extends FoundValues {
  readonly key: string
  readonly question: string
  readonly quantityPhrase: string
  /** The word for a passing value, if "holds" would mislead: "detected". */
  readonly passedAs?: string | undefined
  /** What goes wrong: "the pod restarts forever". */
  readonly failure: string
  readonly quantity: Quantity
  readonly unit: Unit
  /** The unit of time in which a rate is displayed, such as per minute. The values themselves are always per second. */
  readonly ratePeriod?: RatePeriod | undefined
  readonly noun?: string | undefined
  /**
   * Whether a formula or the search gave values (`searched`), none apply to these settings (`inapplicable`), the search
   * could not finish (`unfinished`) or a setting is unknown (`blocked`). The last three come with a `reason` or a
   * `working`, and without passing or failing values.
   */
  readonly status: 'searched' | 'inapplicable' | 'unfinished' | 'blocked'
  readonly reason?: string
  /** What the settings alone say, such as the sum that gives the limit. */
  readonly working?: string
  /** The settings on which `working` rests, with their values. */
  readonly basis?: ParamValues
  /** The lab whose result of the same key gives the same answer. */
  readonly answeredBy?: string | undefined
  /** Set if ordinary operation runs into the result. */
  readonly isProblem?: true
  /** The settings that an import assumed or could not read, and that could decide this result. */
  readonly blockedBy?: readonly string[]
  /** The ends of the searched range. Where less is worse, as with too little traffic, the first is the larger. */
  readonly range: readonly [mildest: number, harshest: number]
  /** A load or fault size that production meets now and then. Results are ordered by their margin over it. */
  readonly typical: number
  /**
   * The value at which about half of the simulations fail. Set only if the passing and failing values are far apart.
   */
  readonly middle?: FailureCount
  readonly whatIf?: WhatIfResult
  /** Set if the test runs fail a dependency that no configuration file describes, such as a database. */
  readonly assumesDependency?: true | undefined
  /** The settings that decide the result, with their current values. Changing each one reversed a test's outcome. */
  readonly decidedBy: ParamValues
  /** The operating conditions on which the result depends and which no configuration file states, such as the load. */
  readonly dependsOn: ParamValues
  /** Sentences that qualify the result, such as assumptions that no setting shows. */
  readonly caveats?: readonly string[]
  /** The load or fault size that the user's simulation has had, if it is more severe than the last passing value. */
  readonly exceededBy?: number
}

export const isLessWorse = ({ range: [mildest, harshest] }: Pick<BreakingPointResult, 'range'>): boolean =>
  harshest < mildest

/**
 * Returns the user's own value if it exceeds the last safe one. Returns undefined if that value or the result depends
 * on one of the `assumed` settings, because the excess then says nothing about the user's system.
 */
export function findExcess(result: BreakingPointResult, assumed: readonly string[]): number | undefined {
  const { decidedBy, dependsOn, exceededBy, quantity } = result
  const keys = [...Object.keys({ ...decidedBy, ...dependsOn }), ...(quantity.kind === 'setting' ? [quantity.key] : [])]
  return keys.some((key) => assumed.includes(key)) ? undefined : exceededBy
}

/** Returns the mildest value that failed in every simulation, or else in some. Null if nothing failed. */
export const findFailingValue = ({ breaks, breaksSometimes }: FoundValues): FailingValue | null =>
  breaks ?? breaksSometimes

/** Returns the harshest value that is known to hold. */
export const findSafeBound = ({ holds, limit }: FoundValues): number | undefined => limit?.safe ?? holds?.value

function rank(result: BreakingPointResult, usual: ParamValues): number {
  if (result.isProblem) return 0
  if (result.whatIf || result.blockedBy) return 3
  if (result.status !== 'searched') return 5
  if (result.exceededBy !== undefined) return 0
  if (!result.limit && !findFailingValue(result)) return 4
  const isAboutChange = Object.entries(result.decidedBy).some(([key, value]) => value !== usual[key])
  return isAboutChange || findSafeBound(result) === undefined ? 1 : 2
}

/**
 * Returns the safety margin: how many times more severe the last passing value is than a typical incident. 0 if none.
 */
export function marginOf(result: BreakingPointResult): number {
  const safe = findSafeBound(result)
  if (!safe) return 0
  return isLessWorse(result) ? result.typical / safe : safe / result.typical
}

/**
 * Orders results by urgency: problems and breaking points that the user's simulation is past, then those that never
 * pass or are decided by a setting changed from `usual`, then the rest. Ties go to the smallest safety margin.
 */
export const sortBreakingPoints = (
  results: readonly BreakingPointResult[],
  usual: ParamValues,
): readonly BreakingPointResult[] =>
  results.toSorted((a, b) => rank(a, usual) - rank(b, usual) || marginOf(a) - marginOf(b))

/**
 * Returns what a shared link stores to open a simulation paused at its outcome, with a passing one beside a failure.
 */
export function shareTestedValue({ other, scenario, time }: FailingValue): SharedScenario {
  return { scenario, position: { time, event: LAST_EVENT }, breakpoints: [], otherRun: other }
}
