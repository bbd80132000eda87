import type { RefObject } from 'react'
import { formatDuration, formatNumber, formatTimestamp } from '../../../base/units.ts'
import type { LimiterRow, SideBySideData } from './data.ts'
import {
  areaPath,
  axisTimes,
  crossPath,
  discPath,
  levelPath,
  levelToY,
  rowLayout,
  type TimeScale,
  tickPath,
  timeToX,
} from './paths.ts'

const HEAD = 40

/** Draws the arriving calls as tick marks. */
export function Arrivals({
  side: { times, boundaries },
  scale,
}: {
  readonly side: SideBySideData
  readonly scale: TimeScale
}) {
  const calls = Array.from(times)
  const last = boundaries.at(-1)
  const at = last === undefined ? 0 : Math.min(Math.max(timeToX(scale, last), 40), scale.width - 50)
  return (
    <svg width={scale.width} height={HEAD} role="img" aria-label={`${calls.length} calls shown`}>
      <Boundaries boundaries={boundaries} scale={scale} from={14} to={HEAD} />
      {last !== undefined && (
        <text x={at} y={10} textAnchor="middle">
          window resets
        </text>
      )}
      <path className="call" d={tickPath(calls, scale, HEAD - 4, HEAD - 20)} />
      <path className="base" d={`M0 ${HEAD - 3.5}H${scale.width}`} />
    </svg>
  )
}

interface BoundariesProps {
  readonly boundaries: Float64Array
  readonly scale: TimeScale
  readonly from: number
  readonly to: number
}

function Boundaries({ boundaries, scale, from, to }: BoundariesProps) {
  return <path className="turn" d={tickPath(Array.from(boundaries), scale, from, to)} />
}

interface PlotProps {
  readonly row: LimiterRow
  readonly side: SideBySideData
  readonly scale: TimeScale
}

/** Plots one limiter's level, its limit, and its allowed and rejected calls. */
export function LimiterPlot({ row, side, scale, over }: PlotProps & { readonly over: boolean }) {
  const { curve, name, top, decisions } = row
  const line = levelPath(curve, top, scale)
  const those = (verdict: number) => Array.from(side.times).filter((_, i) => decisions[i] === verdict)
  const admitted = those(1)
  const height = scale.row
  const { base, floor } = rowLayout(height)
  const limit = levelToY(top, top, scale)
  return (
    <svg width={scale.width} height={height} role="img" aria-label={`${name}: level, allowed and rejected calls`}>
      <path className="area" d={areaPath(line, curve, scale)} />
      <path className="floor" d={`M0 ${floor + 0.5}H${scale.width}`} />
      <path className="limit" d={`M0 ${limit}H${scale.width}`} />
      <Boundaries boundaries={side.boundaries} scale={scale} from={0} to={height} />
      <path className="level" d={line} />
      <path className="base" d={`M0 ${base + 0.5}H${scale.width}`} />
      <path className="pending" d={tickPath(those(0), scale, base, base - 8)} />
      <path className="admitted" d={tickPath(admitted, scale, base, base - 12)} />
      <path className="admitted disc" d={discPath(admitted, scale, base - 12)} />
      <path className="refused" d={crossPath(those(2), scale)} />
      <path className="now" d={`M${timeToX(scale, side.now)} 0V${height}`} />
      {over && <Bracket row={row} side={side} scale={scale} />}
    </svg>
  )
}

/** Marks the interval in which a limiter exceeded its limit. */
function Bracket({ row: { bound, peak: max, peakAt }, side, scale }: PlotProps) {
  const from = timeToX(scale, peakAt - side.window)
  const to = timeToX(scale, peakAt)
  if (peakAt <= side.from || to - from < 12) return null
  const y = rowLayout(scale.row).bracket
  const times = bound > 0 ? ` · ${formatNumber(Math.round((max / bound) * 10) / 10)}×` : ''
  const text = `${formatNumber(max)} within ${formatDuration(side.window)}${times}`
  const isWide = to - from > 140
  const middle = isWide ? (from + to) / 2 : Math.min(scale.width - 60, to + 68)
  return (
    <g className="bracket">
      <path d={`M${from} ${y - 4}V${y}H${to}V${y - 4}`} />
      {isWide && <rect x={middle - 58} y={y - 8} width={116} height={16} />}
      <text x={middle} y={y + 4} textAnchor="middle">
        {text}
      </text>
    </g>
  )
}

interface AxisProps {
  readonly scale: TimeScale
  /** Ref to the element used to measure the plot width. */
  readonly plotRef: RefObject<HTMLDivElement | null>
}

/** Time axis shared by all rows. */
export function TimeAxis({ plotRef, scale }: AxisProps) {
  const now = timeToX(scale, scale.now)
  return (
    <div className="limiters-axis" aria-hidden>
      <div className="limiter-text" />
      <div className="limiter-plot" ref={plotRef}>
        <svg width={scale.width} height={24} aria-hidden>
          {axisTimes(scale).map((time) => {
            const x = timeToX(scale, time)
            return (
              x < now - 84 && (
                <text key={time} x={Math.max(x, 18)} y={16} textAnchor="middle">
                  {formatTimestamp(time).replace(/\.\d+$/, '')}
                </text>
              )
            )
          })}
          <rect className="now-ground" x={scale.width - 62} y={3} width={62} height={18} rx={3} />
          <text className="now-text" x={scale.width - 31} y={16} textAnchor="middle">
            {formatTimestamp(scale.now)}
          </text>
        </svg>
      </div>
      <p className="limiter-most" />
    </div>
  )
}
