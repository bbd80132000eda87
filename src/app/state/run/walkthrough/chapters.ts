// Relates a story's chapters to the flat list of its beats, through which the walkthrough and a presentation move.
import { sum } from '../../../../base/math.ts'
import { formatEventTime } from '../../../../base/units.ts'
import type { Beat, Chapter } from '../../../../worker/protocol.ts'

/** A beat within this many milliseconds of its action counts as immediate. */
const AT_ONCE = 50

/** Returns the index of a chapter's first beat among all beats. */
export const findFirstBeat = (chapters: readonly Chapter[], chapter: number): number =>
  sum(chapters.slice(0, chapter).map(({ beats }) => beats.length))

/** Returns the index of a beat's chapter, or the number of chapters for the comparison that follows them. */
export const findChapterAt = (chapters: readonly Chapter[], beat: number): number =>
  chapters.filter((_, index) => findFirstBeat(chapters, index + 1) <= beat).length

/** Says when a beat came: "At 00:03.5". A list of delays would read as if each counted from the one before. */
export function describeDelay({ start }: Chapter, { position, role }: Beat): string {
  if (role === 'outcome') return `By ${formatEventTime(position.time)}`
  if (role === 'definition') return 'Meanwhile'
  return position.time - start < AT_ONCE ? 'At once' : `At ${formatEventTime(position.time)}`
}
