import { formatDuration, formatNumber } from '../../../base/units.ts'
import { computeTimeTicks, type TimeScale } from '../../../view/time-scale.ts'
import type { LimiterRow, SideBySideData } from './data.ts'

const HEAD = 44

interface PlotProps {
  readonly side: SideBySideData
  readonly x: TimeScale
}

/** Returns an SVG path that draws the relative path `shape` at each time. */
const repeatShape = (times: Float64Array, x: TimeScale, y: number, shape: string): string =>
  Array.from(times, (time) => `M${x(time).toFixed(1)} ${y}${shape}`).join('')

/** Draws the time axis of all rows, and the arriving calls as tick marks. */
export function Arrivals({ side: { boundaries, from, now, times }, x }: PlotProps) {
  const last = boundaries.at(-1)
  return (
    <svg height={HEAD} role="img" aria-label={`${times.length} calls shown`}>
      {computeTimeTicks(from, now, x(now)).map(({ at, text }) => (
        <text key={at} x={Math.max(12, x(at))} y={25}>
          {text}
        </text>
      ))}
      {last !== undefined && (
        <text x={Math.min(Math.max(x(last), 42), x(now) - 30)} y={11}>
          window resets
        </text>
      )}
      <path className="turn" d={repeatShape(boundaries, x, 28, `V${HEAD}`)} />
      <path className="call" d={repeatShape(times, x, HEAD - 3, 'v-12')} />
      <path className="base" d={`M0 ${HEAD - 2.5}H${x(now)}`} />
    </svg>
  )
}

interface RowProps extends PlotProps {
  readonly row: LimiterRow
  readonly height: number
}

/** Plots one limiter's level, its limit, and its allowed and rejected calls. */
export function LimiterPlot(props: RowProps) {
  const { height, row, side, x } = props
  const { curve, decisions, name, top } = row
  const floor = height - 42
  const base = height - 26
  const right = x(side.now)
  // A level above the limit is clipped at the top edge.
  const y = (level: number): number => Math.max(1, floor - (Math.max(0, level) / top) * (floor - 7))
  const points = Array.from(curve, (value, index) => (index % 2 ? y(value) : x(value)).toFixed(1)).join(' ')
  const decided = (verdict: number) => side.times.filter((_, call) => decisions[call] === verdict)
  return (
    <svg height={height} role="img" aria-label={`${name}: level, allowed and rejected calls`}>
      {points && <polygon points={`${x(curve[0]!)} ${floor} ${points} ${x(curve.at(-2)!)} ${floor}`} />}
      <path className="base" d={`M0 ${floor + 0.5}H${right}M0 ${base + 0.5}H${right}`} />
      <path className="limit" d={`M0 ${y(top)}H${right}`} />
      <path className="turn" d={repeatShape(side.boundaries, x, 0, `V${base}`)} />
      <polyline points={points} />
      <path className="pending" d={repeatShape(decided(0), x, base, 'v-8')} />
      <path className="admitted" d={repeatShape(decided(1), x, base, 'v-11a1 1 0 1 1 .1 0')} />
      <path className="refused" d={repeatShape(decided(2), x, base, 'v3m-2 0l4 5m0-5l-4 5')} />
      <path className="call" d={`M${right} 0V${base}`} />
      {row.peak > row.bound && <Bracket {...props} />}
    </svg>
  )
}

/** Marks the interval in which a limiter exceeded its limit. */
function Bracket({ height, row: { bound, peak, peakAt }, side, x }: RowProps) {
  const from = x(peakAt - side.window)
  const to = x(peakAt)
  if (to - from < 12) return null
  const factor = bound > 0 ? ` (${formatNumber(Math.round((peak / bound) * 10) / 10)}×)` : ''
  return (
    <g className="bracket">
      <path d={`M${from} ${height - 18}v3H${to}v-3`} />
      <text x={Math.max(62, (from + to) / 2)} y={height - 3}>
        {formatNumber(peak)} within {formatDuration(side.window)}
        {factor}
      </text>
    </g>
  )
}
