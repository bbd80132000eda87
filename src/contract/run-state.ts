import type { Millis } from '../base/units.ts'
import type { Params, Values } from './param.ts'

/** Numbers by name. */
export type Numbers<Name extends string = string> = Readonly<Record<Name, number>>

/** One occurrence of a part, with the values that it recorded. */
export interface Occurrence<Name extends string = string> {
  readonly part: number
  readonly event: number
  readonly time: Millis
  readonly values: Numbers<Name>
  /** Set by `asStandIn`. */
  readonly isStandIn?: true
}

/**
 * Marks the latest related occurrence as the event of a caption whose own event records no part. It dates the account, and
 * Why leaves out its guard and its causes, which would explain something else.
 */
export const asStandIn = (related: Occurrence | undefined): Occurrence | undefined =>
  related && { ...related, isStandIn: true }

/** Read-only access to a run at one position, for captions and explanations. */
export interface RunState<P extends Params, World> {
  readonly world: World
  readonly params: Values<P>
  readonly now: Millis
  /** Returns how many times a part has occurred. */
  readonly count: (part: number) => number
  /** Returns when a part last occurred, or NaN if it never has. */
  readonly last: (part: number) => Millis
  /** Returns the latest occurrence of any of these parts, if one has occurred. */
  readonly latest: <Name extends string = string>(...parts: readonly number[]) => Occurrence<Name> | undefined
  /** Returns the values recorded at the part's last occurrence, by name. */
  readonly numbers: (part: number) => Readonly<Record<string, number>>
}

/** Returns the latest occurrence of any of these parts, if it is less than `within` old. */
export function findRecent<Name extends string = string>(
  run: Pick<RunState<Params, unknown>, 'latest' | 'now'>,
  within: Millis,
  ...parts: readonly number[]
): Occurrence<Name> | undefined {
  const latest = run.latest<Name>(...parts)
  return latest && run.now - latest.time < within ? latest : undefined
}
