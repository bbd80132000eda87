import type { PeriodLook } from '../../../contract/lanes.ts'

/** An observed member state, or an actual state (`up` or `down`). */
export type TimelineState = 'unknown' | 'alive' | 'suspect' | 'dead' | 'left' | 'up' | 'down'

/** How a member's observed or actual state is drawn. */
export const memberLooks: Readonly<Record<TimelineState, PeriodLook>> = {
  unknown: { label: 'unknown', fill: 'empty', tone: 'idle' },
  alive: { label: 'alive', fill: 'tint', tone: 'fine' },
  up: { fill: 'tint', tone: 'fine' },
  suspect: { label: 'suspect', fill: 'dashed', tone: 'suspect' },
  dead: { label: 'dead', fill: 'solid', tone: 'failed' },
  down: { fill: 'solid', tone: 'failed' },
  left: { label: 'left', fill: 'tint', tone: 'idle' },
}
