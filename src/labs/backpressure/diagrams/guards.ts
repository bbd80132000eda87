import { formatNumber } from '../../../base/units.ts'
import { type Guard, type Guards, levelGuard } from '../../../contract/guard.ts'
import {
  fillingThreshold,
  pressureThreshold,
  rejectThreshold,
  resumeThreshold,
} from '../../../engines/backpressure/watermarks.ts'
import type { PressureWorld } from '../model/world.ts'

/** The queue's depth against each watermark. */
export function depthGuards({ config, queue }: PressureWorld): Guards {
  const depth = queue.fifo.size
  const text = `depth ${formatNumber(depth)}`
  const full = rejectThreshold(config)
  const risesTo = (mark: number): Guard => ({
    ...levelGuard(text, depth, [0, mark], depth >= mark),
    missing: mark - depth,
  })
  const fallsTo = (mark: number): Guard => ({
    ...levelGuard(text, depth, [full, mark], depth <= mark),
    missing: depth - mark,
  })
  return {
    fills: risesTo(fillingThreshold(config)),
    presses: risesTo(pressureThreshold(config)),
    fillsUp: risesTo(full),
    empties: fallsTo(fillingThreshold(config) - 1),
    relaxes: fallsTo(resumeThreshold(config)),
    eases: fallsTo(full - 1),
  }
}
