import type { ReactNode } from 'react'
import type { Millis } from '../../../base/units.ts'
import type { TrackData } from '../../../contract/track.ts'
import { memoByValue } from '../../../view/memo-by-value.ts'
import type { Samples } from '../../../worker/protocol.ts'
import type { TimeRange } from '../../state/session/time-range.ts'
import { TimeShift } from '../TimeShift.tsx'
import type { PointLabel } from './labels.ts'

export interface TrackPlotProps<Kind> {
  readonly track: Kind
  readonly data: TrackData | undefined
  /** The other run's data, with which dots share their scale. */
  readonly peer?: TrackData | undefined
  /** The source of a dots track's guide. */
  readonly samples?: Samples | undefined
  readonly view: TimeRange
  readonly width: number
  readonly height: number
}

/** `.chart-clip` extends this many pixels above and below the plot. */
const BLEED = 2

export const scaleTime =
  ({ from, to }: TimeRange, width: number) =>
  (time: Millis): number =>
    ((time - from) / (to - from)) * width

/** A drawing that follows the time axis between redraws. It says so if the start of the range is no longer recorded. */
export function OnTimeAxis({
  children,
  data,
  height,
  view,
  width,
}: TrackPlotProps<unknown> & { readonly children: ReactNode }) {
  return (
    <div className="chart-clip">
      <TimeShift drawn={view} width={width}>
        <svg width={width} height={height + 2 * BLEED} aria-hidden="true">
          {(data?.keptFrom ?? 0) > view.from && (
            <text className="chart-tick" x={4} y={height / 2} dy="0.5em">
              not kept
            </text>
          )}
          <g transform={`translate(0 ${BLEED})`}>{children}</g>
        </svg>
      </TimeShift>
    </div>
  )
}

interface GutterProps {
  readonly ticks: readonly (readonly [y: number, text: string])[]
  readonly hasGrid?: boolean
  readonly width: number
  readonly height: number
}

/** The names or values to the left of a plot. */
export const Gutter = memoByValue(function Gutter({ hasGrid, height, ticks, width }: GutterProps) {
  return (
    <svg className="chart-scale" width={width} height={height} aria-hidden="true">
      {ticks.map(([y, text]) => (
        <g key={text}>
          {hasGrid && <line className="chart-grid" x2={width} y1={y} y2={y} />}
          <text className="chart-tick" x="-7" y={y} dy="0.35em" textAnchor="end">
            {text}
          </text>
        </g>
      ))}
    </svg>
  )
})

export const Labels = ({ labels }: { readonly labels: readonly PointLabel[] }) =>
  [...labels.entries()].map(([position, { at, text, tone }]) => (
    <text key={position} className="chart-mark-text event-label" data-tone={tone} x={at[0]} y={at[1]} dy="0.35em">
      {text}
    </text>
  ))
