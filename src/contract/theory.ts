import type { Random } from '../sim/random.ts'

/** A mean over independent replications. `error` is two standard errors. */
export interface Estimate {
  readonly value: number
  readonly error: number
}

/** A point at which the simulation is checked. A row with no published value, tolerance or bounds is only reported. */
export interface TheoryRow {
  readonly at: Readonly<Record<string, number>>
  /** The published value. Without one, the tolerances apply to the formula. */
  readonly printed?: number
  /** Tolerances, inclusive. The larger one applies. */
  readonly relative?: number
  readonly absolute?: number
  /** Exclusive bounds on the measurement and its error bar, for rows without an exact reference value. */
  readonly bounds?: readonly [min: number, max: number]
  /** Names the input that was fitted to the published value. A match is then not independent evidence. */
  readonly calibrated?: string
  /** A known deviation from the published value. The tolerances apply to `value`, the model's documented result. */
  readonly differs?: { readonly value: number; readonly reason: string }
}

/** The result of checking a row. `bounded` confirms only a range; `unchecked` means the row has no criterion. */
export type TheoryVerdict = 'agrees' | 'bounded' | 'calibrated' | 'differs' | 'unchecked' | 'fails'

/** A theoretical result that the simulation must reproduce, with its published values and measurement procedure. */
export interface Theory {
  readonly key: string
  readonly title: string
  /** The formula as display text. */
  readonly law: string
  readonly source: string
  readonly pitfall: string
  readonly x: {
    readonly name: string
    readonly label: string
    readonly min: number
    readonly max: number
    readonly log?: boolean
    /** The axis is measured at integer values only. */
    readonly whole?: boolean
  }
  readonly y: { readonly label: string; readonly log?: boolean }
  /** One entry per curve: the values of the coordinates other than x. */
  readonly curves: readonly Readonly<Record<string, number>>[]
  /** The closed-form value. It never affects a run, so it may use browser-dependent `Math` functions. */
  readonly expected: (at: Readonly<Record<string, number>>) => number
  /** Measures the engine in `replications` independent runs that draw from `random`. */
  readonly measure: (at: Readonly<Record<string, number>>, replications: number, random: Random) => Estimate
  readonly replications: number
  readonly rows: readonly TheoryRow[]
}

/** Returns a point's coordinate by name. Throws if it is missing. */
export function coordinate(at: Readonly<Record<string, number>>, name: string): number {
  const value = at[name]
  if (value === undefined) throw new Error(`The formula needs ${name}`)
  return value
}

/** Wraps a deterministic measurement, which has no sampling error. */
export const exactEstimate = (value: number): Estimate => ({ value, error: 0 })

/** Returns the mean and two standard errors of independent measurements (Welford's algorithm). */
export function estimateMean(replications: number, measure: () => number): Estimate {
  let mean = 0
  let squares = 0
  for (let count = 1; count <= replications; count += 1) {
    const deviation = measure() - mean
    mean += deviation / count
    squares += (deviation * deviation * (count - 1)) / count
  }
  const variance = replications > 1 ? squares / (replications - 1) : 0
  return { value: mean, error: 2 * Math.sqrt(variance / replications) }
}

/** The input of `defineTheory`. Coordinate names are inferred from `x` and `curves`. */
interface TheoryDefinition<X extends string, C extends string>
  extends Omit<Theory, 'x' | 'curves' | 'expected' | 'measure' | 'replications'> {
  readonly x: Theory['x'] & { readonly name: X }
  /** Defaults to one curve, without further coordinates. */
  readonly curves?: readonly Readonly<Record<C, number>>[]
  /** Defaults to 1. */
  readonly replications?: number
  readonly expected: (at: Readonly<Record<X | C, number>>) => number
  /** Runs one replication. */
  readonly once: (at: Readonly<Record<X | C, number>>, random: Random) => number
}

/**
 * Declares a theoretical result that is measured by independent runs. Evaluating it throws if a coordinate is missing.
 */
export function defineTheory<const X extends string, const C extends string = never>({
  expected,
  once,
  ...messages
}: TheoryDefinition<X, C>): Theory {
  const names = [messages.x.name, ...Object.keys(messages.curves?.[0] ?? {})]
  const options = (at: Readonly<Record<string, number>>) =>
    Object.fromEntries(names.map((name) => [name, coordinate(at, name)])) as Readonly<Record<X | C, number>>
  return {
    curves: [{}],
    replications: 1,
    ...messages,
    expected: (at) => expected(options(at)),
    measure: (at, replications, random) => estimateMean(replications, () => once(options(at), random)),
  }
}
