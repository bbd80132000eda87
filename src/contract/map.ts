import type { Millis } from '../base/units.ts'
import type { Tone } from '../machine/part.ts'
import type { Params, Values } from './param.ts'
import type { Goal, PlannedAct } from './preset.ts'

/** An axis of a sweep map: a numeric parameter and its values. */
export interface MapAxis<P extends Params> {
  readonly param: keyof P & string
  /** In ascending order. */
  readonly values: readonly number[]
  readonly label: string
}

/** An outcome category. A cell gets the first category whose goals its run meets; the last category has no goals. */
export interface MapCategory {
  readonly key: string
  readonly label: string
  readonly tone: Tone
  readonly goals: readonly Goal[]
}

/** A theoretical boundary drawn over a map. */
export interface MapBoundary<P extends Params> {
  readonly label: string
  /** Returns the boundary's x value at `y`, or NaN if the theory does not apply to these settings. */
  readonly x: (y: number, params: Values<P>) => number
}

/**
 * A two-parameter sweep over the user's current settings. Each cell runs once per seed and can be opened as a scenario.
 */
export interface SweepMap<P extends Params> {
  readonly key: string
  readonly title: string
  readonly x: MapAxis<P>
  readonly y: MapAxis<P>
  /** Parameter overrides for every cell. */
  readonly set?: Partial<Values<P>>
  readonly acts: readonly PlannedAct[]
  /** Generates additional acts from the seed alone, so that all cells get the same ones. */
  readonly drawActs?: (seed: number) => readonly PlannedAct[]
  readonly seeds: readonly number[]
  readonly until: Millis
  /** The probe plotted in each cell's sparkline. */
  readonly probe: string
  readonly drawn: Millis
  /** The sparkline's y range. */
  readonly range: readonly [low: number, high: number]
  readonly classes: readonly MapCategory[]
  readonly laws: readonly MapBoundary<P>[]
  /** Explains how to read the map with these settings. */
  readonly note?: (params: Values<P>) => string | undefined
}

/** The probability of each outcome as one parameter varies, with the user's other settings unchanged. */
export interface OutcomeCurve<P extends Params> {
  readonly key: string
  readonly title: string
  /** Text above the chart. `{probe}` is replaced by that outcome's probability at the first value. */
  readonly message: string
  readonly param: keyof P & string
  /** Returns ascending values. Each is rounded to the nearest valid value. */
  readonly values: (params: Values<P>) => readonly number[]
  /** Parameter overrides for every run. */
  readonly set: Partial<Values<P>>
  readonly acts: readonly PlannedAct[]
  /** Number of runs per value. */
  readonly seeds: number
  readonly until: (params: Values<P>) => Millis
  /** Indicator probes: 1 at the end of a run that had the outcome, otherwise 0. */
  readonly outcomes: readonly string[]
}
