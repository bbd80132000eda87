import type { PeriodLook } from '../../../view/TimeRow.tsx'
import type { TimelineState } from './data/detection.ts'

/** How a member's observed or actual state is drawn. */
export const memberLooks: Readonly<Record<TimelineState, PeriodLook>> = {
  unknown: { fill: 'empty', tone: 'idle' },
  alive: { fill: 'tint', tone: 'fine' },
  up: { fill: 'tint', tone: 'fine' },
  suspect: { fill: 'dashed', tone: 'suspect' },
  dead: { fill: 'solid', tone: 'failed' },
  down: { fill: 'solid', tone: 'failed' },
  left: { fill: 'tint', tone: 'idle' },
}
