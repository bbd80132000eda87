import { memo } from 'react'
import { formatNumber } from '../../../base/units.ts'
import type { CurvesTrack, Track, TrackData } from '../../../contract/track.ts'
import { listSigns } from '../../../view/lanes/signs.tsx'
import { toneColour } from '../series-style.ts'
import { listOccurring } from './layout.ts'

const guideSign = (
  <svg width="13" height="12" aria-hidden>
    <path className="chart-mark-line" d="M0 6h13" />
  </svg>
)

function listCurveSigns({ markLooks, unfinished }: CurvesTrack, occurring: ReadonlySet<string>) {
  return Object.entries(markLooks).flatMap(([kind, { label, tone }]) => {
    // Curves begin and end all the time, and the legend would move with them.
    if (label === undefined || !(kind === unfinished || occurring.has(kind))) return []
    const sign = (
      <svg key={kind} width="13" height="12" aria-hidden>
        <path
          d="M0 6h13"
          stroke={toneColour(tone)}
          strokeWidth="2"
          strokeDasharray={kind === unfinished ? '3 2' : undefined}
        />
      </svg>
    )
    return [[sign, label] as const]
  })
}

/** The entries of a track's legend: what occurs in view, its guide, and the number of members without a lane. */
export const listTrackSigns = (track: Track, data: TrackData | undefined): ReturnType<typeof listSigns> => [
  ...(track.kind === 'curves' ? listCurveSigns(track, listOccurring(data)) : listSigns(track, listOccurring(data))),
  ...(track.kind === 'dots' && track.guide ? [[guideSign, track.guide.label] as const] : []),
  ...(data?.omitted ? [[null, `${formatNumber(data.omitted)} more`] as const] : []),
]

export const TrackLegend = memo(function TrackLegend({
  data,
  track,
}: {
  readonly track: Track
  readonly data: TrackData | undefined
}) {
  return listTrackSigns(track, data).map(([sign, label]) => (
    <span key={label} className="chart-series">
      {sign}
      <span className="chart-series-label">{label}</span>
    </span>
  ))
})
