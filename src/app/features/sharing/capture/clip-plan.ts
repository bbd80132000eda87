import { readingTime } from '../../../../base/reading-time.ts'
import type { Millis } from '../../../../base/units.ts'
import type { Beat, Story } from '../../../../worker/protocol.ts'
import { toLeadInStart } from '../../../state/page/view-link.ts'
import type { TimeRange } from '../../../state/session/time-range.ts'

// These durations are in playback time. A range is in virtual time.
const FRAME_INTERVAL: Millis = 100
/** The last frame stays at least this long, so that the loop has a visible end. */
const FINAL_PAUSE: Millis = 2000
/** A longer range plays faster. The waits for its captions do not count. */
export const CLIP_LENGTH: Millis = 10_000
/** How long a clip goes on after its last beat. */
const TAIL: Millis = 2000
/**
 * The playback time that a clip comparing two settings covers, if the run is that long, since its verdict can change.
 */
const COMPARISON_LENGTH: Millis = 30_000

/**
 * What appears in a frame of a clip. Its sentence stays until the next beat, and is empty if only the title is shown.
 */
export interface ClipCaption extends Pick<Beat, 'text' | 'tone'> {
  readonly frame: number
  readonly role?: Beat['role']
  /** A beat's line in the list, which stays to the end. The closing sentence has none. */
  readonly title?: string
}

export interface ClipPlan {
  /** Virtual time per playback time. */
  readonly speed: number
  /** The virtual time of each frame. */
  readonly times: readonly Millis[]
  readonly captions: readonly ClipCaption[]
  /** Whether the last caption already says how things stand at the end. */
  readonly hasEnding: boolean
}

/**
 * Returns the range that shows an incident's beats, up to `now` at most. Without any, it is the last ten seconds of
 * playback.
 */
export function findClipRange(
  incident: Story | undefined,
  now: Millis,
  speed: number,
  comparesSettings: boolean,
): TimeRange {
  // How an unfinished incident stands can be told at any time, so the clip does not wait for that beat.
  const last = incident?.beats.findLast(
    ({ position, role, tone }, index) =>
      index === 0 || (position.time < now && (role !== 'outcome' || tone === 'fine')),
  )
  if (!incident || !last) return { from: toLeadInStart(now, speed, CLIP_LENGTH), to: now }
  const from = toLeadInStart(incident.start, speed)
  const shortest = (comparesSettings ? COMPARISON_LENGTH : CLIP_LENGTH) * speed
  return { from, to: Math.min(now, Math.max(from + shortest, toLeadInStart(last.position.time, speed, -TAIL))) }
}

/**
 * Selects the beats that a clip lists: every action, the last outcome, and the events of all chapters or, with several
 * faults, of the main one.
 */
export function selectClipBeats({ beats, chapters, mainChapter }: Story): readonly Beat[] {
  const main = chapters[mainChapter ?? -1]?.beats ?? beats
  return beats.filter(
    (beat) => beat.role === 'action' || beat === beats.at(-1) || (beat.role !== 'outcome' && main.includes(beat)),
  )
}

/** A range plays at `speed`, or faster if it would otherwise take too long. */
export const fitSpeed = ({ from, to }: TimeRange, speed: number): number => Math.max(speed, (to - from) / CLIP_LENGTH)

/**
 * Plans the frames and captions of a range. Each beat has a frame of its own, at the instant that it describes.
 * The last action before the range is told too, because it explains how the clip begins.
 */
export function planClip({ from, to }: TimeRange, speed: number, beats: readonly Beat[]): ClipPlan {
  const fitted = fitSpeed({ from, to }, speed)
  const steps = Math.max(1, Math.round((to - from) / (FRAME_INTERVAL * fitted)))
  const earlier = beats.findLast(({ position, role }) => role === 'action' && position.time < from)
  const told = beats.filter((beat) => beat === earlier || (beat.position.time >= from && beat.position.time <= to))
  const instants = told.map(({ position }) => Math.max(from, position.time))
  const between = Array.from({ length: steps }, (_, step) => Math.round(from + ((to - from) * step) / steps)).filter(
    (time) => !instants.includes(time),
  )
  // The end is not rounded, because a run that was stepped is paused at an event, between two milliseconds.
  const times = [...between, ...instants, to].sort((a, b) => a - b)
  const captions = told.map(({ role, text, title, tone }, index) => ({
    frame: index + between.filter((time) => time < instants[index]!).length,
    role,
    text,
    title,
    tone,
  }))
  const hasEnding = told.at(-1)?.role === 'outcome' && to - instants.at(-1)! <= TAIL * fitted
  return { speed: fitted, times, captions, hasEnding }
}

/**
 * Leaves three sentences: the first, the mechanism's response or else the harm, and the last. Other beats keep their
 * titles.
 */
export function keepThreeSentences(captions: readonly ClipCaption[]): readonly ClipCaption[] {
  const inner = captions.slice(1, -1)
  const middle = inner.find(({ role }) => role === 'response') ?? inner.find(({ role }) => role === 'harm') ?? inner[0]
  return captions.map((caption) => (caption !== middle && inner.includes(caption) ? { ...caption, text: '' } : caption))
}

/**
 * Returns how long each frame is shown. The one in which a caption appears is held, until there has been time to read
 * it.
 */
export function listDelays(frameCount: number, captions: readonly ClipCaption[]): readonly Millis[] {
  const delays = Array.from({ length: frameCount }, (_, frame) =>
    frame < frameCount - 1 ? FRAME_INTERVAL : FINAL_PAUSE,
  )
  for (const [index, { frame, text, title = '' }] of captions.entries()) {
    const untilNext = ((captions[index + 1]?.frame ?? frameCount) - frame) * FRAME_INTERVAL
    delays[frame]! += Math.max(0, readingTime(text || title) - untilNext)
  }
  return delays
}
