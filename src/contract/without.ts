import type { Millis } from '../base/units.ts'
import type { Interception } from './interception.ts'
import type { Params, ParamValues, Values } from './param.ts'

/** A total over the whole run, by which the runs with and without the mechanism are compared. */
export interface Figure<P extends Params, World> {
  /** A clause with `{n}` for the value, and `{singular|plural}` for words that agree with it: "{n} {call|calls} failed". */
  readonly text: string
  /** Called for every frame, so keep it cheap. Work that is stuck or late must not make the value look better. */
  readonly read: (world: World, params: Values<P>, now: Millis) => number
  /** Absent for a count, whose noun is in `text`. */
  readonly unit?: 'ms'
  /**
   * Set for a count of good things, of which only the difference is told: "5 fewer calls succeeded". Subtract the
   * requests offered from a noisy count of successes, so that a long healthy period does not widen its margin.
   */
  readonly isBenefit?: true
  /** The smallest difference that matters. Defaults to 1. */
  readonly margin?: number
  /** Set if the runs can differ by chance. The margin then grows with the square root of the value, as chance does. */
  readonly isNoisy?: true
  /** For a price: the key of a gain that it outweighs if it is the larger of the two. */
  readonly outweighs?: string
}

/** How a lab runs without its mechanism, and how the two runs are compared. `tests/contract/without.ts` checks it. */
export interface Without<P extends Params = Params, World = unknown> {
  /** The switch's label: "Without the breaker". */
  readonly label: (params: Values<P>) => string
  /** What is left out, as it reads after "with" or "without": "the breaker". */
  readonly name: (params: Values<P>) => string
  /** Returns the settings that turn the mechanism off, or select its simplest alternative, for a run's initial settings. */
  readonly set: (initial: Values<P>) => Partial<Values<P>>
  /** The act that turns the mechanism off at time 0, if no setting does. */
  readonly act?: string
  /** Acts that operate the mechanism, which the run without it leaves out. */
  readonly omittedActs?: readonly string[]
  /** Set if a user's diagram or class replaces something other than the mechanism, and so stays in both runs. */
  readonly keepsDesign?: true
  /** Whether a run has the mechanism off. By default, it has if all of `set` applies. */
  readonly isOff?: (params: Values<P>, world: World) => boolean
  /** What to try while the mechanism has gained nothing, as a sentence. Empty if the user is already trying it. */
  readonly hint: (params: Values<P>) => string
  /** Why the mechanism is off although its own setting is on, as a sentence. Otherwise empty. */
  readonly offReason?: (params: Values<P>) => string
  /** Formats the settings that the figures' texts quote, each as `{name}`. */
  readonly terms?: (params: Values<P>) => Readonly<Record<string, string>>
  /** What the mechanism is for, most important first. The first that differs decides whether it helps. */
  readonly gains: Readonly<Record<string, Figure<P, World>>>
  /** What the mechanism can cost, most important first. */
  readonly prices: Readonly<Record<string, Figure<P, World>>>
}

/** The declaration of any lab, with its type parameters erased. */
export type AnyWithout = Omit<Without, 'set'> & { readonly set: (initial: ParamValues) => ParamValues }

/** What a run has come to at one instant. */
export interface RunOutcome {
  /** The mechanism's name under the run's current settings. */
  readonly name: string
  readonly isOff: boolean
  /** What to try or, if the mechanism is off, why. It can be empty. */
  readonly hint: string
  readonly terms?: Readonly<Record<string, string>>
  /** The values of the lab's gains and prices, by key. */
  readonly figures: Readonly<Record<string, number>>
  /** For each drop or delay so far, whether its message was in flight. A run does not always send the other's messages. */
  readonly intercepted?: readonly boolean[]
}

type Declared<P extends Params, World> = Omit<Without<P, World>, 'label' | 'name' | 'set' | 'hint'> & {
  readonly hint: string | Without<P, World>['hint']
  readonly set: Partial<Values<P>> | Without<P, World>['set']
  readonly name: string | Without<P, World>['name']
}

/** Declares a lab's run without its mechanism. The switch is named after the mechanism. */
export function defineWithout<P extends Params, World>({
  name,
  hint,
  set,
  ...rest
}: Declared<P, World>): Without<P, World> {
  const nameOf = typeof name === 'string' ? () => name : name
  const setOf = typeof set === 'function' ? set : () => set
  return {
    ...rest,
    name: nameOf,
    set: setOf,
    hint: typeof hint === 'string' ? () => hint : hint,
    label: (params) => `Without ${nameOf(params)}`,
  }
}

/** Reads the outcome of a run at its current position. */
export function readOutcome<P extends Params, World>(
  { name, set, hint, isOff, offReason, terms, gains, prices }: Without<P, World>,
  { world, params, now }: { readonly world: World; readonly params: Values<P>; readonly now: Millis },
  interceptions?: readonly Interception[],
): RunOutcome {
  const figures: Record<string, number> = {}
  for (const [key, { read }] of Object.entries({ ...gains, ...prices })) figures[key] = read(world, params, now)
  const off = isOff?.(params, world) ?? Object.entries(set(params)).every(([key, value]) => params[key] === value)
  return {
    name: name(params),
    hint: off ? (offReason?.(params) ?? '') : hint(params),
    isOff: off,
    ...(terms && { terms: terms(params) }),
    figures,
    ...(interceptions && { intercepted: interceptions.map(({ message }) => message !== undefined) }),
  }
}
