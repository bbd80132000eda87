import { recentHistoryRows } from '../../../kits/control/loop.ts'
import type { LoopWorld } from '../model/index.ts'
import { PLOTTED_EVALUATIONS } from './data.ts'

/** Errors of more than this many instances count as swings rather than noise. */
const MIN_SWING = 5

/** Whether the plotted error has changed sides at least twice, which is more than one overshoot. */
export function isSwinging({ loop }: LoopWorld): boolean {
  const { needed, ready } = loop.history
  const errors = recentHistoryRows(loop, PLOTTED_EVALUATIONS).map((at) => needed[at]! - ready[at]!)
  const sides = errors.filter((error) => Math.abs(error) > MIN_SWING).map(Math.sign)
  return sides.filter((side, n) => side === -(sides[n - 1] ?? 0)).length >= 2
}
