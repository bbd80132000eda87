import type { Millis } from '../../../base/units.ts'
import type { AnyLab, Caption } from '../../../contract/lab.ts'
import { isSystem } from '../../../contract/system/lab.ts'
import type { Frame } from '../../../worker/protocol.ts'

/** A caption and the instant that it describes. */
export interface FrameCaption extends Caption {
  /** Virtual time of the frame. */
  readonly time: Millis
  /** Active top-level states of the lab's main machine. Undefined before the first event. */
  readonly state?: string | undefined
  /** Whether the caption must match a system's live graph and tables, so that it is never held back for reading. */
  readonly isLive?: boolean
}

/** The caption on screen. */
export interface DisplayedCaption extends FrameCaption {
  /** Wall-clock times at which the caption appeared and its wording last changed. */
  readonly shownAt: Millis
  readonly updatedAt: Millis
  /** Wall-clock time before which playback cannot replace the caption. */
  readonly pinnedUntil?: Millis
  /** True while a newer caption is delayed to allow reading time. This caption is then shown with its timestamp. */
  readonly outdated?: boolean
}

const READING_TIME: Millis = 3000
/** Minimum interval between changes to the wording of a live caption. */
const UPDATE_INTERVAL: Millis = 250

const severity: Readonly<Record<Caption['tone'], number>> = { idle: 0, fine: 0, caution: 1, suspect: 2, failed: 3 }

/** Strips numbers and plural forms, so that captions that differ only in their figures compare equal. */
const stripNumbers = (text: string): string =>
  text
    .replace(/\d[\d.,:]*/g, '0')
    .replace(/\b(is|are|was|were|has|have)\b/g, '')
    .replace(/(ies|y|s)\b/g, '')

/** Returns a frame's caption with its time and state. */
export function readCaption(lab: AnyLab | undefined, { caption, position, highlight }: Frame): FrameCaption {
  const states = highlight[lab?.main ?? '']?.current.map((key) => key.split('.')[0]) ?? []
  return {
    tone: caption.tone,
    text: caption.unqualified ?? caption.text,
    time: position.time,
    state: position.event === 0 ? undefined : states.join(),
    ...(isSystem(lab) && { isLive: true }),
  }
}

/** Creates an instruction for the user that stays for twice the reading time, whatever happens in the run. */
export function pinCaption(text: string, wall: Millis): DisplayedCaption {
  return { tone: 'idle', text, time: 0, shownAt: wall, updatedAt: wall, pinnedUntil: wall + 2 * READING_TIME }
}

/**
 * Chooses the caption to display for a new frame. Pausing, rewinding, a state change or a more severe caption replaces
 * the text immediately. Other changes wait for the reading time, so that the text does not flicker.
 */
export function updateCaption(
  shown: DisplayedCaption | undefined,
  latest: FrameCaption,
  wall: Millis,
  playing: boolean,
): DisplayedCaption {
  const replacement = { ...latest, shownAt: wall, updatedAt: wall }
  if (!shown || !playing || latest.time < shown.time) return replacement
  if (wall < (shown.pinnedUntil ?? 0)) return shown
  if (latest.state !== shown.state || severity[latest.tone] > severity[shown.tone]) return replacement
  const updated = { ...replacement, shownAt: shown.shownAt }
  // The picture shows the same figures, so they follow every frame.
  if (stripNumbers(latest.text) === stripNumbers(shown.text)) return { ...updated, updatedAt: shown.updatedAt }
  if (latest.isLive) return wall - shown.updatedAt < UPDATE_INTERVAL ? shown : updated
  if (wall - shown.shownAt >= READING_TIME) return replacement
  return shown.outdated ? shown : { ...shown, outdated: true }
}
