import type { Millis } from '../../base/units.ts'
import type { Tone } from '../../machine/part.ts'
import type { StateSpan, TimelineMarker } from '../../worker/protocol.ts'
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

/** Fixed-width segments for warning states that were entered and left at the same instant, such as a scaling action. */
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
  return segments
}

/** The x coordinates of transitions, at least `gap` pixels apart. */
export function transitionPositions(
  spans: readonly StateSpan[],
  end: Millis,
  view: TimeRange,
  width: number,
  gap = 3,
): readonly number[] {
  const scale = pixelsPerMillisecond(view, width)
  const layout: number[] = []
  for (const { from } of spans) {
    if (from <= 0 || from < view.from || from > Math.min(view.to, end)) continue
    const x = (from - view.from) * scale
    if (x - (layout.at(-1) ?? Number.NEGATIVE_INFINITY) >= gap) layout.push(x)
  }
  return layout
}

/** A flag's position and the side on which its label fits. */
export interface PositionedFlag extends TimelineMarker {
  readonly x: number
  readonly side: 'left' | 'right' | 'none'
}

/** Average character width of 11 px text. */
const CHAR_WIDTH = 5.9
const BOLD_CHAR_WIDTH = 6.8
const POLE = 14

/** Includes the gap to the flag. A pause point's label is bold and clears its ring. */
const flagLabelWidth = ({ isPausePoint, text }: TimelineMarker): number =>
  isPausePoint ? text.length * BOLD_CHAR_WIDTH + 14 : text.length * CHAR_WIDTH + 8

/** Whether a flag or its label overlaps a range of pixels. */
export function overlapsFlag(flag: PositionedFlag, from: number, to: number): boolean {
  const left = flag.side === 'left' ? flag.x - flagLabelWidth(flag) : flag.x
  const right = flag.side === 'right' ? flag.x + POLE + flagLabelWidth(flag) : flag.x + POLE
  return right > from && left < to
}

/** Half the width of the timeline handle, in pixels. */
const HANDLE = 8

/**
 * Positions flags. A label goes on the left if it fits, otherwise on the right, otherwise nowhere. Labels avoid the
 * timeline handle at x = `handle`.
 */
export function layoutFlags(
  flags: readonly TimelineMarker[],
  view: TimeRange,
  width: number,
  handle = Number.NEGATIVE_INFINITY,
): readonly PositionedFlag[] {
  const free = (from: number, to: number): boolean => handle + HANDLE <= from || handle - HANDLE >= to
  const scale = pixelsPerMillisecond(view, width)
  const inside = flags
    .filter(({ at }) => at >= view.from && at <= view.to)
    .toSorted((item, other) => item.at - other.at)
  let taken = 0
  return inside.map((flag, i) => {
    const x = (flag.at - view.from) * scale
    const labelWidth = flagLabelWidth(flag)
    const after = inside[i + 1]
    const limit = after ? (after.at - view.from) * scale : width
    const left = x - labelWidth >= taken && free(x - labelWidth, x - 4)
    const right = x + POLE + labelWidth <= limit && free(x + POLE, x + POLE + labelWidth)
    const side = left ? 'left' : right ? 'right' : 'none'
    taken = x + POLE + (side === 'right' ? labelWidth : 0)
    return { ...flag, x, side }
  })
}
