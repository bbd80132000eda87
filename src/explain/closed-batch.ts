import type { AnyLab } from '../contract/lab.ts'
import { deepCopy } from '../sim/copy.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/** Copies the model's state just after an action, and brings its batched totals up to that instant. */
export function copyWithClosedBatch({ model }: AnyLab, { now, params, world }: AnySimulation): unknown {
  const copy = deepCopy(world)
  model.closeBatch?.(copy, params, now)
  return copy
}
