import type { Millis } from '../../../../base/units.ts'
import type { Moment } from '../../../../worker/protocol.ts'
import { chooseExcerpt, EXCERPT_LENGTH } from '../../../state/page/excerpt.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'

// These durations are in playback time. A range is in virtual time.
const FRAME_INTERVAL: Millis = 100
/** The last frame stays at least this long, so that the loop has a visible end. */
const FINAL_PAUSE: Millis = 2000
/** 200 words per minute. */
const TIME_PER_WORD: Millis = 300
/** The action and the response. A third caption describes the last frame. */
const MAX_MOMENTS = 2

/** A line of a clip, which appears in a frame and stays to the end. */
export interface ClipCaption extends Pick<Moment, 'text' | 'tone'> {
  readonly frame: number
  /** When its moment happened. The closing sentence has none. */
  readonly time?: Millis
}

export interface ClipPlan {
  /** Virtual time per playback time. */
  readonly speed: number
  /** The virtual time of each frame. */
  readonly times: readonly Millis[]
  readonly captions: readonly ClipCaption[]
}

/**
 * Plans the frames and captions of a range. It plays at `speed`, or faster if it would otherwise take more than ten seconds.
 * The last action before the range counts too, because it explains how the clip begins.
 */
export function planClip({ from, to }: TimeRange, speed: number, moments: readonly Moment[]): ClipPlan {
  const fitted = Math.max(speed, (to - from) / EXCERPT_LENGTH)
  const steps = Math.max(1, Math.round((to - from) / (FRAME_INTERVAL * fitted)))
  // The end is not rounded, because a run that was stepped is paused at an event, between two milliseconds.
  const times = [...Array.from({ length: steps }, (_, step) => Math.round(from + ((to - from) * step) / steps)), to]
  const earlier = moments.findLast(({ kind, position }) => kind === 'action' && position.time < from)
  const shown = moments.filter((moment) => moment === earlier || moment.position.time >= from)
  const told = chooseExcerpt(shown, to, speed).moments.slice(0, MAX_MOMENTS)
  const captions = told.map(({ position: { time }, text, firstText, tone }) => ({
    frame: times.findIndex((frameTime) => frameTime >= time),
    time,
    // The repeats may come after the clip's end.
    text: firstText ?? text,
    tone,
  }))
  return { speed: fitted, times, captions }
}

/** Returns how long each frame is shown. The one in which a caption appears is held, until there has been time to read it. */
export function listDelays(frameCount: number, captions: readonly ClipCaption[]): readonly Millis[] {
  const delays = Array.from({ length: frameCount }, (_, frame) =>
    frame < frameCount - 1 ? FRAME_INTERVAL : FINAL_PAUSE,
  )
  for (const [index, { frame, text }] of captions.entries()) {
    const untilNext = ((captions[index + 1]?.frame ?? frameCount) - frame) * FRAME_INTERVAL
    delays[frame]! += Math.max(0, text.split(/\s+/).length * TIME_PER_WORD - untilNext)
  }
  return delays
}
