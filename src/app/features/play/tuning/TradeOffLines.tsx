import { sliderStops } from '../../../../contract/display/slider-stops.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import { type NumberParam, withDependentBounds } from '../../../../contract/param.ts'
import type { TradeOffPoint } from '../../../../scenario/sweep/trade-off.ts'
import { Legend, type MarkedTradeOff } from './Legend.tsx'
import { describePoints } from './trade-off-text.ts'

/** In pixels: the row of the marks' labels, and the height of the lines below it. */
const TOP = 18
const HEIGHT = 52

/** Marks that are closer than this part of the width have their labels on either side. */
const CLOSE = 0.3

const percent = (share: number): string => `${share * 100}%`

/** One line for each figure, each from 0 to its own maximum, on the scale of the slider above. */
export function TradeOffLines({ param, ...marked }: MarkedTradeOff & { readonly param: NumberParam }) {
  const { state, before, after } = marked
  const marks = [before, after].filter((mark) => mark !== undefined)
  const limits = withDependentBounds(param, state.request.scenario.params)
  const stops = sliderStops(
    limits,
    marks.map(({ value }) => Number(value)),
  )
  const xOf = ({ value }: TradeOffPoint): number => stops.indexOf(Number(value)) / stops.last
  // The After run is a point of the curve too, so the line passes through its mark.
  const own = after && Object.keys(after.figures).length > 0 ? [after] : []
  const points = [...state.points.filter(({ value }) => value !== own[0]?.value), ...own].toSorted(
    (a, b) => xOf(a) - xOf(b),
  )
  return (
    <>
      <svg className="trade-off-lines" height={TOP + HEIGHT + 18} aria-hidden>
        <line className="axis" x2="100%" y1={TOP + HEIGHT} y2={TOP + HEIGHT} />
        <text x={-8} y={TOP + HEIGHT + 15}>
          {formatParamValue(param, stops.valueAt(0))}
        </text>
        <text x="100%" dx={8} y={TOP + HEIGHT + 15} textAnchor="end">
          {formatParamValue(param, stops.valueAt(stops.last))}
        </text>
        {before && after && <Marks before={xOf(before)} after={xOf(after)} />}
        {state.unconfirmed && state.effects.length === 0 && points.length > 1 && (
          <line className="flat" x2="100%" y1={TOP + HEIGHT / 2} y2={TOP + HEIGHT / 2} />
        )}
        {state.effects.map(({ key }, index) => {
          const hasValue = ({ figures }: TradeOffPoint): boolean => Number.isFinite(figures[key])
          const values = [0, ...[...points, ...marks].filter(hasValue).map(({ figures }) => figures[key]!)]
          const highest = Math.max(...values)
          const yOf = ({ figures }: TradeOffPoint): number =>
            TOP + (HEIGHT * (highest - figures[key]!)) / (highest - Math.min(...values))
          const line = points.filter(hasValue).map((point) => `${xOf(point)},${yOf(point)}`)
          return (
            <g key={key} data-series={index} data-doubtful={state.unconfirmed?.includes(key) || undefined}>
              <svg viewBox={`0 0 1 ${TOP + HEIGHT}`} height={TOP + HEIGHT} preserveAspectRatio="none" aria-hidden>
                <polyline points={line.join(' ')} />
              </svg>
              {before && hasValue(before) && (
                <circle className="before" cx={percent(xOf(before))} cy={yOf(before)} r={3} />
              )}
              {after && hasValue(after) && <circle cx={percent(xOf(after))} cy={yOf(after)} r={3.5} />}
            </g>
          )
        })}
      </svg>
      <Legend {...marked} />
      <p className="unseen">{state.effects.map((effect) => describePoints(param, effect, points)).join(' ')}</p>
    </>
  )
}

/** The vertical lines at the two runs' values. Labels that would meet move apart, and stay within the width. */
function Marks({ before, after }: { readonly before: number; readonly after: number }) {
  const clamp = (x: number, margin: number): number => Math.min(1 - margin, Math.max(margin, x))
  const middle = clamp((before + after) / 2, 0.14)
  const isClose = Math.abs(after - before) < CLOSE
  const mark = (name: string, x: number, isLeft: boolean) => (
    <g className={name.toLowerCase()}>
      <line x1={percent(x)} x2={percent(x)} y1={TOP - 4} y2={TOP + HEIGHT} />
      <text
        x={percent(isClose ? middle : clamp(x, 0.05))}
        dx={isClose ? (isLeft ? -3 : 3) : 0}
        y={TOP - 7}
        textAnchor={isClose ? (isLeft ? 'end' : 'start') : 'middle'}
      >
        {name}
      </text>
    </g>
  )
  return (
    <>
      {mark('Before', before, before <= after)}
      {mark('After', after, before > after)}
    </>
  )
}
