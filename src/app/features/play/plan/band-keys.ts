import type { Millis } from '../../../../base/units.ts'
import { showTextNotice } from '../../../state/session/session.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'
import { findTimeStep } from './band-parts.ts'
import { type BandPart, startEpisodeDrag } from './episode-drag.ts'

const STEPS_BY_KEY: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
  Home: -Infinity,
  End: Infinity,
}

/** Lists the times that a key can move a part to, the furthest first. Home and End stay within the visible range. */
function listTargets(origin: Millis, steps: number, view: TimeRange): readonly Millis[] {
  const step = findTimeStep(view)
  const from = Math.round(origin / step)
  const earliest = steps === -Infinity ? Math.min(from, Math.ceil(view.from / step)) : 0
  const to = Math.max(earliest, Math.min(Math.ceil(view.to / step), from + steps))
  const timeAt = (back: number): Millis => Math.min(view.to, (to - Math.sign(to - from) * back) * step)
  return Array.from({ length: Math.max(1, Math.abs(to - from)) }, (_, back) => timeAt(back))
}

/** Moves a part of an episode as far as a key asks, or as far as it can go. Returns false for any other key. */
export function moveByKey(episode: string, part: BandPart, key: string, view: TimeRange): boolean {
  const steps = STEPS_BY_KEY[key]
  const drag = steps && startEpisodeDrag(episode, part)
  if (!drag) return false
  let refusal: string | undefined
  for (const time of listTargets(drag.origin, steps, view)) {
    refusal = drag.moveTo(time)
    if (!refusal) break
  }
  drag.finish()
  if (refusal) showTextNotice(refusal)
  return true
}
