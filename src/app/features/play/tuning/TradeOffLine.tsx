import { formatMean } from '../../../../contract/display/differences.ts'
import { formatParamValue } from '../../../../contract/display/text.ts'
import type { NumberParam, ParamValue } from '../../../../contract/param.ts'
import type { Figure } from '../../../../contract/without.ts'
import { axisOf, type SettingChange, type TradeOffChart } from '../../../../scenario/sweep/trade-off.ts'

export interface PlotProps<Setting> {
  readonly param: Setting
  readonly change: SettingChange
  readonly chart: TradeOffChart
  readonly figure: Figure
}

/** In pixels: the row of the marks' labels, and the height of the line below it. */
const TOP = 20
const HEIGHT = 56
const BOTTOM = TOP + HEIGHT

/** Marks that are closer than this part of the width have their labels on either side. */
const CLOSE = 0.3

/** The labelled places on the track. Long labels leave room for the ends and the middle only. */
const TICKS: readonly number[] = [0, 0.25, 0.5, 0.75, 1]
const MAX_TICK_CHARACTERS = 36

const percent = (share: number): string => `${share * 100}%`

/** One figure from 0 to its maximum, along the slider's track. */
export function TradeOffLine({ param, change, chart, figure }: PlotProps<NumberParam>) {
  const axis = axisOf(param, change)
  const points = chart.points.filter(({ mean }) => Number.isFinite(mean))
  const highest = Math.max(chart.before || 0, ...points.map(({ mean }) => mean))
  const xOf = (value: ParamValue | undefined): number => axis.indexOf(Number(value)) / axis.last || 0
  const yOf = (mean: number): number => BOTTOM - HEIGHT * (mean / highest || 0)
  const before = xOf(change.before[change.setting])
  const after = xOf(change.after[change.setting])
  const labelOf = (value: ParamValue): string => formatParamValue(param, value)
  const ticks = TICKS.map((share) => axis.valueAt(Math.round(share * axis.last)))
  const hasRoom = ticks.map(labelOf).join('').length <= MAX_TICK_CHARACTERS
  const labelled = new Set(ticks.filter((_, index) => hasRoom || index % 2 === 0))
  return (
    <>
      <svg className="trade-off-line" height={BOTTOM + 18} aria-hidden>
        <line x2="100%" y1={BOTTOM} y2={BOTTOM} />
        {[...new Set([0, highest])].map((mean) => (
          <text key={mean} x={-7} y={yOf(mean) + 3} textAnchor="end">
            {formatMean(figure, mean)}
          </text>
        ))}
        {[...labelled].map((value) => (
          <svg key={value} x={percent(xOf(value))} y={BOTTOM} aria-hidden>
            <line y2={4} />
            <text x={xOf(value) === 1 ? 8 : 0} y={15} textAnchor={xOf(value) === 1 ? 'end' : 'middle'}>
              {labelOf(value)}
            </text>
          </svg>
        ))}
        <Marks before={before} after={after} />
        <svg viewBox={`0 0 1 ${BOTTOM}`} height={BOTTOM} preserveAspectRatio="none" aria-hidden>
          <polyline points={points.map(({ value, mean }) => `${xOf(value)},${yOf(mean)}`).join(' ')} />
        </svg>
        {Number.isFinite(chart.before) && (
          <circle className="before" cx={percent(before)} cy={yOf(chart.before)} r={3} />
        )}
        {Number.isFinite(chart.after) && <circle cx={percent(after)} cy={yOf(chart.after)} r={3.5} />}
      </svg>
      <p className="unseen">
        {points.map(({ value, mean }) => `${formatMean(figure, mean)} at ${labelOf(value)}`).join(', ')}.
      </p>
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
