import { formatEventTime, formatQuantity, formatRoundedDuration, type Millis } from '../../../base/units.ts'
import type { DotsTrack, Track, TrackData } from '../../../contract/track.ts'

/** Writes a dot's value, or a tick of its scale. */
export const formatDotValue = (scale: DotsTrack['scale'], value: number): string =>
  scale === 'serial' || value === 0 ? String(value) : formatQuantity(value, scale === 'share' ? 'share' : 'ms')

function listFacts(track: Track, { curves = [], dots = [], lanes = [] }: TrackData, at: Millis): readonly string[] {
  if (track.kind === 'curves') return curves.flatMap(({ text }) => text ?? [])
  if (track.kind === 'lanes')
    return lanes.flatMap(({ marks = [], name, periods }) => {
      const mark = periods.length === 0 && marks.findLast((each) => each.at <= at)
      if (mark) return `${name} at ${formatEventTime(mark.at)}`
      const period = periods.findLast(({ from, to }) => from <= at && at <= to)
      return period ? `${name} ${period.labels?.[0] ?? track.looks[period.state]?.label ?? period.state}`.trim() : []
    })
  const dot = dots.findLast((each) => each.at <= at)
  if (!dot) return []
  const value = track.scale === 'duration' ? formatRoundedDuration(dot.value) : formatDotValue(track.scale, dot.value)
  return [`latest ${dot.text ?? `${value} ${track.markLooks[dot.kind]?.label}`}`]
}

/** Says what a track shows at a time, for screen readers. */
export const describeTrack = (track: Track, data: TrackData | undefined, at: Millis): string =>
  `${track.title}: ${listFacts(track, data ?? {}, at).join('; ') || 'none'}`
