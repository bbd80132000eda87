import type { Millis } from '../../base/units.ts'
import type { TimelineMarker } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import type { ChartPoint } from './samples.ts'

/** Beside bars that are this many times as high, the others can no longer be read. */
export const FLATTENING = 6
/** A surge that takes more of the view than this is its subject. */
const MAX_SHARE = 0.25

/** The periods in which the user took the load far up and back, and after which they went on to something else. */
export function listOvershoots(markers: readonly TimelineMarker[]): readonly TimeRange[] {
  const latest = markers.findLast(({ episode }) => episode !== undefined)?.at ?? 0
  return markers.flatMap(({ at, end = at, loadFactor = 1, steps }) => {
    const to = end < Infinity ? end : (steps?.at(-1) ?? end)
    return loadFactor >= FLATTENING && to <= latest ? { from: at, to } : []
  })
}

/** Leaves out the bars of short overshoots, and the bar after each, in which its last calls complete. */
export function omitOvershoots(
  bars: readonly ChartPoint[],
  span: Millis,
  overshoots: readonly TimeRange[],
  view: TimeRange,
): readonly ChartPoint[] {
  const short = overshoots.filter(({ from, to }) => to - Math.max(from, view.from) <= MAX_SHARE * (view.to - view.from))
  return bars.filter(({ time }) => !short.some(({ from, to }) => time + span / 2 > from && time - span / 2 < to + span))
}
