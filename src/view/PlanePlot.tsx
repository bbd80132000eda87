import { formatNumber } from '../base/units.ts'
import type { Axis, Point, XYPlot } from '../contract/chart.ts'
import { Legend } from './Legend.tsx'
import { Plot } from './Plot.tsx'
import { describePlane } from './spoken/plane.ts'

const LEFT = 44
const RIGHT = 20
const TOP = 26
const BOTTOM = 40
/** Beyond this share of the width, a curve's name stands below its end, because there is no room after it. */
const LABEL_REACH = 0.6
const DASHES = ['', '2 4', '10 4', '10 3 2 3']

/** An XY chart with curves and a marker at the run's current operating point. */
export default function PlanePlot({ plane }: { readonly plane: XYPlot }) {
  const renderSwatch = (index: number) => (
    <svg width="28" height="10" aria-hidden>
      <path className="plot-line" data-curve={index} strokeDasharray={DASHES[index]} d="M0 5H28" />
    </svg>
  )
  return (
    <div className="plane-plot">
      <Plot height={160} describe={() => describePlane(plane)}>
        {(width, height) => <Drawing {...plane} width={width} height={height} />}
      </Plot>
      <Legend items={plane.curves.map(({ name }, index) => [renderSwatch(index), name])} note={plane.note} />
    </div>
  )
}

/** Maps a value to its position on the axis, clamped to the range 0 to 1. */
function normalize({ ticks }: Axis, value: number): number {
  const low = ticks[0]!
  const high = ticks.at(-1)!
  const clamped = Math.min(high, Math.max(low, value))
  return (clamped - low) / (high - low)
}

function Drawing({ x, y, curves, here, width, height }: XYPlot & { readonly width: number; readonly height: number }) {
  const left = (value: number): number => LEFT + normalize(x, value) * (width - LEFT - RIGHT)
  const top = (value: number): number => height - BOTTOM - normalize(y, value) * (height - TOP - BOTTOM)
  const line = (points: readonly Point[]): string => points.map(([a, b]) => `${left(a)},${top(b)}`).join(' ')
  return (
    <>
      {y.ticks.map((tick) => (
        <g key={tick}>
          <path className="plot-grid" d={`M${LEFT} ${top(tick)}H${width - RIGHT}`} />
          <text x={LEFT - 8} y={top(tick)} textAnchor="end">
            {formatNumber(y.valueAt?.(tick) ?? tick)}
          </text>
        </g>
      ))}
      {x.ticks.map((tick) => (
        <text key={tick} x={left(tick)} y={height - BOTTOM + 14} textAnchor="middle">
          {formatNumber(x.valueAt?.(tick) ?? tick)}
        </text>
      ))}
      <text className="plot-main" x={LEFT} y={10}>
        {y.label}
      </text>
      <text className="plot-main" x={width - RIGHT} y={height - 8} textAnchor="end">
        {x.label}
      </text>
      {curves.map(({ name, points }, index) => (
        <polyline
          key={name}
          className="plot-line"
          data-curve={index}
          strokeDasharray={DASHES[index]}
          points={line(points)}
        />
      ))}
      {curves.map(({ name, object, points }) => {
        const end = points.at(-1)
        if (!object || !end) return null
        const isAtEdge = normalize(x, end[0]) > LABEL_REACH
        return (
          <text
            key={name}
            data-object={object}
            x={left(end[0]) + 6}
            y={top(end[1]) + (isAtEdge ? 14 : 0)}
            textAnchor={isAtEdge ? 'end' : 'start'}
          >
            {name}
          </text>
        )
      })}
      {here && <circle className="plot-here" cx={left(here[0])} cy={top(here[1])} r="7" />}
    </>
  )
}
