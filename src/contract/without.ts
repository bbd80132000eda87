import type { Millis } from '../base/units.ts'
import type { Interception } from './interception.ts'
import type { Params, ParamValues, Values } from './param.ts'

/** A total over the whole run, by which two runs are compared. Lower is better, unless it `isBenefit`. */
export interface Figure<P extends Params = Params, World = unknown> {
  /** A short noun phrase for an axis: "Timed-out calls". */
  readonly label: string
  /** A clause with `{n}` for the value, and `{singular|plural}` for words that agree with it: "{n} {call|calls} failed". */
  readonly text: string
  /** Called for every frame, so keep it cheap. Stuck or late work must not improve it. NaN if it does not apply. */
  readonly read: (world: World, params: Values<P>, now: Millis) => number
  /** Absent for a count, whose noun is in `text`. */
  readonly unit?: 'ms'
  /** Set for a count of good things, of which only the difference is told: "5 fewer calls succeeded". */
  readonly isBenefit?: true
  /**
   * Set if `read` counts the good things that are missing, such as requests not served, while `text` tells the good
   * things: "5 more requests were served". Unlike a count of successes, a long healthy period does not widen its margin.
   */
  readonly isShortfall?: true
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
  /**
   * While the current settings add a safeguard to the mechanism, returns the settings that remove only that safeguard.
   * They replace `set`, and `name` must then name the safeguard.
   */
  readonly removeSafeguard?: (params: Values<P>) => Partial<Values<P>> | undefined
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
  /** Further effects of the main settings, by which only two runs with different settings are compared. */
  readonly effects?: Readonly<Record<string, Figure<P, World>>>
}

/** The declaration of any lab, with its type parameters erased. */
export type AnyWithout = Omit<Without, 'set' | 'removeSafeguard'> & {
  readonly set: (initial: ParamValues) => ParamValues
  readonly removeSafeguard?: (params: ParamValues) => ParamValues | undefined
}

/** What a run has come to at one instant. */
export interface RunOutcome {
  /** The mechanism's name under the run's current settings. */
  readonly name: string
  readonly isOff: boolean
  /** What to try or, if the mechanism is off, why. It can be empty. */
  readonly hint: string
  readonly terms?: Readonly<Record<string, string>>
  /** The values of the lab's gains, prices and effects, by key. */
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

/** Returns all of a lab's figures, most important first. */
export function figuresOf<P extends Params, World>({
  gains,
  prices,
  effects,
}: Pick<Without<P, World>, 'gains' | 'prices' | 'effects'>): Readonly<Record<string, Figure<P, World>>> {
  return { ...gains, ...prices, ...effects }
}

/** Returns the smallest difference that matters between two values of a figure. */
export function marginOf({ margin = 1, isNoisy }: Pick<Figure, 'margin' | 'isNoisy'>, a: number, b: number): number {
  return isNoisy ? Math.sqrt(margin * Math.max(margin, Math.abs(a), Math.abs(b))) : margin
}

/** Reads the outcome of a run at its current position. */
export function readOutcome<P extends Params, World>(
  without: Without<P, World>,
  { world, params, now }: { readonly world: World; readonly params: Values<P>; readonly now: Millis },
  interceptions?: readonly Interception[],
): RunOutcome {
  const { name, set, hint, isOff, offReason, terms } = without
  const figures: Record<string, number> = {}
  for (const [key, { read }] of Object.entries(figuresOf(without))) figures[key] = read(world, params, now)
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
