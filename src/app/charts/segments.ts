import type { Millis } from '../../base/units.ts'
import type { Tone } from '../../machine/part.ts'
import type { StateSpan } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'

/** When several states share a pixel, the most severe one is shown. */
const SEVERITY: Readonly<Record<Tone, number>> = {
  fine: 0,
  plain: 1,
  idle: 2,
  caution: 3,
  suspect: 4,
  failed: 5,
  refused: 6,
}

export const getToneSeverity = (tone: Tone): number => SEVERITY[tone]

/** A period in one state, in pixels from the left of the strip. */
export interface StateSegment {
  readonly x: number
  readonly width: number
  readonly state: string
}

/** Pixels per millisecond. */
export const pixelsPerMillisecond = ({ from, to }: TimeRange, width: number): number => width / (to - from)

/**
 * Converts state spans up to `end` into segments of a strip. Spans narrower than a pixel are merged into the most
 * severe state among them.
 */
export function layoutStateSegments(
  spans: readonly StateSpan[],
  end: Millis,
  view: TimeRange,
  width: number,
  toneOf: (state: string) => Tone,
): readonly StateSegment[] {
  const scale = pixelsPerMillisecond(view, width)
  const last = Math.min(end, view.to)
  const segments: StateSegment[] = []
  const add = (segment: StateSegment): void => {
    const before = segments.at(-1)
    if (before?.state !== segment.state) segments.push(segment)
    else segments[segments.length - 1] = { ...before, width: segment.x + segment.width - before.x }
  }
  let merged: StateSegment | undefined
  spans.forEach(({ from, state }, i) => {
    const x = (Math.max(from, view.from) - view.from) * scale
    const right = (Math.min(spans[i + 1]?.from ?? last, last) - view.from) * scale
    if (right <= x) return
    if (right - x >= 1) {
      if (merged) add(merged)
      merged = undefined
      add({ x, width: right - x, state })
      return
    }
    const start = merged?.x ?? x
    const worst =
      merged && getToneSeverity(toneOf(merged.state)) > getToneSeverity(toneOf(state)) ? merged.state : state
    merged = { x: start, width: right - start, state: worst }
    if (merged.width < 1) return
    add(merged)
    merged = undefined
  })
  if (merged) add(merged)
  return segments
}

const TRANSIENT_WIDTH = 4

/**
 * Returns fixed-width timeline segments for states that have no duration: warning states that were entered and left at
 * the same instant, such as a scaling action, and a state that was entered exactly at `end`, where the run is paused.
 */
export function transientSegments(
  spans: readonly StateSpan[],
  end: Millis,
  view: TimeRange,
  width: number,
  toneOf: (state: string) => Tone,
): readonly StateSegment[] {
  const segments: StateSegment[] = []
  for (const [i, { from, state }] of spans.entries()) {
    if (spans[i + 1]?.from !== from || from < view.from || from > Math.min(view.to, end)) continue
    const x = (from - view.from) * pixelsPerMillisecond(view, width) - TRANSIENT_WIDTH / 2
    const hasSpace = x - (segments.at(-1)?.x ?? -Infinity) > TRANSIENT_WIDTH
    if (hasSpace && getToneSeverity(toneOf(state)) >= SEVERITY.caution)
      segments.push({ x, width: TRANSIENT_WIDTH, state })
  }
  const last = spans.length > 1 ? spans.at(-1) : undefined
  if (last?.from === end && end >= view.from && end < view.to)
    segments.push({
      x: (end - view.from) * pixelsPerMillisecond(view, width),
      width: TRANSIENT_WIDTH,
      state: last.state,
    })
  return segments
}
