/**
 * How closely a measurement must match the simulation with the same seed.
 *
 * - `exact`: the count does not depend on timing.
 * - `replay`: both see the same arrivals, so only timing noise separates them.
 * - `spread`: the real program also makes its own random choices, so the range over the seeds is allowed too.
 * - `system`: timing noise accumulates over several services, so 10% is allowed.
 * - `prediction`: the model is estimated from a sample and shares no arrivals with the measurement, so 15% is allowed.
 */
export type Tolerance = 'exact' | 'replay' | 'spread' | 'system' | 'prediction'

export const SEEDS: readonly number[] = [1, 2, 3]
const RELATIVE = 0.05
const SYSTEM_RELATIVE = 0.1
const PREDICTION_RELATIVE = 0.15
/** Allows for requests that land on the other side of a fault or timer. */
const ABSOLUTE = 3

/** Whether no seed's measurement is further from the simulation than the bound of a known difference. */
export const isBounded = (bound: number, predicted: readonly number[], measured: readonly number[]): boolean =>
  predicted.every((value, index) => Math.abs((measured[index] ?? NaN) - value) <= bound)

/** Whether every seed's measurement is within the tolerance. A missing measurement never is. */
export function isWithin(tolerance: Tolerance, predicted: readonly number[], measured: readonly number[]): boolean {
  if (tolerance === 'prediction')
    return predicted.every((value, index) => Math.abs(value / (measured[index] ?? NaN) - 1) <= PREDICTION_RELATIVE)
  const spread = tolerance === 'spread' ? Math.max(...predicted) - Math.min(...predicted) : 0
  const relative = tolerance === 'system' ? SYSTEM_RELATIVE : RELATIVE
  return predicted.every((value, index) => {
    const allowed = tolerance === 'exact' ? 0 : Math.max(relative * value, ABSOLUTE, spread)
    return Math.abs((measured[index] ?? NaN) - value) <= allowed
  })
}
