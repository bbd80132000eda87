import { Fragment } from 'react'
import { Curve } from 'recharts'
import { formatDuration, formatPercent, type Millis } from '../../../base/units.ts'
import type { Point } from '../../../contract/chart.ts'
import type { AgeCurve, CurvesTrack } from '../../../contract/track.ts'
import { Marks } from '../../../view/lanes/Marks.tsx'
import { toneColour } from '../series-style.ts'
import { placeLabels } from './labels.ts'
import { Gutter, Labels, type TrackPlotProps } from './parts.tsx'

/** Pixels for the labels above the curves, and for the axis below them. */
const TOP = 20
const AXIS_HEIGHT = 18
/** How far a label above the curves may extend over the gutter. */
const OVERHANG = 36
const MIN_AGE: Millis = 1000
/** With more curves than this, those without a text are fainter. */
const CROWD = 12
const SIDES = ['aboveLeft', 'above', 'aboveRight', 'belowRight', 'right', 'below', 'belowLeft'] as const

/** The axis grows in large steps, so that it rarely moves while a curve grows: 1, 2, 4, 8, 12, 16, 24, 32 s. */
function fitAge(age: Millis): Millis {
  const doubled = MIN_AGE * 2 ** Math.ceil(Math.log2(Math.max(1, age / MIN_AGE)))
  return doubled > 8 * MIN_AGE && age <= 0.75 * doubled ? 0.75 * doubled : doubled
}

export function CurvesPlot({ data, height, track, width }: TrackPlotProps<CurvesTrack>) {
  const curves = data?.curves ?? []
  const oldest = fitAge(Math.max(0, ...curves.map(({ points }) => points.at(-1)![0])))
  const bottom = height - AXIS_HEIGHT
  const y = (share: number): number => bottom - share * (bottom - TOP)
  const place = ([age, share]: Point): Point => [(age / oldest) * width, y(share)]
  const endOf = ({ points }: AgeCurve): Point => place(points.at(-1)!)
  // A gap after each curve lets many of them share a path.
  const join = (some: readonly AgeCurve[]) =>
    some.flatMap(({ points }) => [...points.map(place).map(([x, y]) => ({ x, y })), { x: null, y: null }])
  const labels = curves
    .flatMap((curve) =>
      curve.text === undefined ? [] : { text: curve.text, at: endOf(curve), tone: track.markLooks[curve.kind]!.tone },
    )
    .sort((a, b) => a.at[0] - b.at[0])
  return (
    <>
      <Gutter
        ticks={[0, 0.5, 1].map((share) => [y(share), formatPercent(share)])}
        hasGrid
        width={width}
        height={height}
      />
      <svg className="chart-marks" width={width} height={height} aria-hidden="true">
        {[0, 0.25, 0.5, 0.75, 1].map((share) => (
          <text
            key={share}
            className="chart-tick"
            x={share * width}
            y={height - 4}
            textAnchor={share === 1 ? 'end' : 'middle'}
          >
            {share === 0 ? 0 : formatDuration(share * oldest)}
          </text>
        ))}
        {Object.entries(track.markLooks).map(([kind, look]) => {
          const own = curves.filter((curve) => curve.kind === kind)
          const emphasised = own.filter(({ text }) => text !== undefined)
          const line = { fill: 'none', stroke: toneColour(look.tone), strokeLinejoin: 'round' } as const
          return (
            <Fragment key={kind}>
              <Curve {...line} points={join(own)} strokeOpacity={curves.length > CROWD ? 0.35 : 0.7} />
              <Curve {...line} points={join(emphasised)} strokeWidth={2.25} />
              <Marks look={look} points={(look.shape === 'cross' ? own : emphasised).map(endOf)} />
            </Fragment>
          )
        })}
        <text className="chart-tick" x={width} y={bottom - 4} textAnchor="end">
          {track.axisLabel}
        </text>
        <Labels
          labels={placeLabels(
            labels,
            SIDES,
            labels.map(({ at }) => at),
            { start: -OVERHANG, width, height: bottom },
          )}
        />
      </svg>
    </>
  )
}
