import type { Track, TrackData } from '../../../contract/track.ts'

/** The height of a lane with its gap, in pixels. */
const LANE = { min: 14, max: 40 }
/** A single lane with marks below it needs this height. */
const MARKED_LANE_HEIGHT = 28
const MARKS_HEIGHT = 16
/** The approximate width of a character of a lane's name, and the space around the name. */
const CHAR_WIDTH = 5.8
const NAME_MARGIN = 18

/** The least and the greatest useful height of a track's plot, in pixels. */
export function trackHeight(track: Track, data: TrackData | undefined): { readonly min: number; readonly max: number } {
  if (track.kind === 'curves') return { min: 116, max: 420 }
  if (track.kind === 'dots') return { min: 56, max: 360 }
  const count = Math.max(1, data?.lanes?.length ?? 0)
  const hasOnlyMarks = Object.keys(track.looks).length === 0
  if (hasOnlyMarks) return { min: count * MARKS_HEIGHT, max: count * MARKS_HEIGHT }
  return { min: Math.max(track.markLooks ? MARKED_LANE_HEIGHT : 20, count * LANE.min), max: count * LANE.max }
}

/** The width that a track needs to the left of its plot, in pixels. */
export function trackGutter(track: Track, data: TrackData | undefined): number {
  const names =
    track.kind === 'lanes'
      ? (data?.lanes ?? []).map(({ name }) => name)
      : [track.kind === 'dots' && track.scale === 'duration' ? '800 ms' : '10000']
  return Math.ceil(Math.max(0, ...names.map(({ length }) => length)) * CHAR_WIDTH) + NAME_MARGIN
}

/** The keys of the states and marks that occur in a track's data. */
export const listOccurring = ({ curves = [], dots = [], lanes = [] }: TrackData = {}): ReadonlySet<string> =>
  new Set([
    ...lanes.flatMap(({ periods }) => periods.map(({ state }) => state)),
    ...[...lanes.flatMap(({ marks = [] }) => marks), ...dots, ...curves].map(({ kind }) => kind),
  ])
