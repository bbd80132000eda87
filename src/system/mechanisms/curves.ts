/**
 * A fault should last for this many of a mechanism's reaction cycles, so that the reaction's effects become visible.
 */
export const CYCLES = 2
/** Fewer attempts or reads between two samples are too noisy to compare. */
export const MIN_SAMPLE = 30

export const last = (curve: Float64Array): number => curve.at(-1)!

export const increases = (curve: Float64Array): readonly number[] =>
  [...curve.subarray(1)].map((value, i) => value - curve[i]!)
