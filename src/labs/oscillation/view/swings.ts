import { recentHistoryRows } from '../../../kits/control/loop.ts'
import { type LoopWorld, SETTLING_TOLERANCE } from '../model/index.ts'
import { PLOTTED_EVALUATIONS } from './data.ts'

/** Errors of more than this many instances count as swings rather than noise. */
export const MIN_SWING = 5

function listPlottedErrors({ loop }: LoopWorld): readonly number[] {
  const { needed, ready } = loop.history
  return recentHistoryRows(loop, PLOTTED_EVALUATIONS).map((at) => needed[at]! - ready[at]!)
}

/** Whether the plotted error, and the current one, leave the target but stay below a swing. */
export function isJittering(world: LoopWorld, error: number): boolean {
  const largest = Math.max(...[error, ...listPlottedErrors(world)].map(Math.abs))
  return largest > SETTLING_TOLERANCE && largest <= MIN_SWING
}

/** Whether the plotted error has changed sides at least twice, which is more than one overshoot. */
export function isSwinging(world: LoopWorld): boolean {
  const sides = listPlottedErrors(world)
    .filter((error) => Math.abs(error) > MIN_SWING)
    .map(Math.sign)
  return sides.filter((side, n) => side === -(sides[n - 1] ?? 0)).length >= 2
}
