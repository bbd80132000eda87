import { formatCount, formatPercent, formatQuantity } from '../../../base/units.ts'
import { CONTROL_PERIOD } from '../../../kits/control/loop.ts'
import { Plot } from '../../../view/Plot.tsx'
import { type SwitchingParams, userSwitchRules } from '../params.ts'
import type { SwitchPlotData, SwitchReading } from './data.ts'

const LEFT = 74
const RIGHT = 92
const TOP = 8
/** Height of the pool's strip, its legend and the time labels below the readings. */
const FOOTER = 50
const STRIP = 16
/** Utilization plotted on each side of the center threshold. */
const REACH = 0.22
/** The time axis grows in steps of this many readings. */
const AXIS_STEP = 20

/** What the spare pool does during a reading, and whether that is right. */
const stateOf = ({ needed, own }: SwitchReading): keyof typeof stateLabels | 'off' =>
  own ? (needed ? 'on' : 'needless') : needed ? 'missed' : 'off'

const stateLabels = { on: 'on', needless: 'on, not needed', missed: 'off, but needed' } as const

/** Plots the readings against the thresholds over time, above the state of the spare pool. */
export function ReadingsPlot({
  planes,
  values,
}: {
  readonly planes: SwitchPlotData
  readonly values: SwitchingParams
}) {
  const last = planes.reads.at(-1)
  return (
    <div className="switch-readings">
      <Plot height={110}>
        {(width, height) => <Readings planes={planes} values={values} width={width} height={height} />}
      </Plot>
      <p className="unseen">
        The spare pool is {last?.own ? 'on' : 'off'}, after {formatCount(planes.own, 'changes')}. The last reading was{' '}
        {formatPercent(last?.value ?? NaN)}.
      </p>
    </div>
  )
}

interface ReadingsProps {
  readonly planes: SwitchPlotData
  readonly values: SwitchingParams
  readonly width: number
  readonly height: number
}

function Readings({ height, planes: { own, reads }, values, width }: ReadingsProps) {
  const { high, low } = userSwitchRules(values)
  const slots = Math.max(1, Math.ceil((reads.length - 1) / AXIS_STEP)) * AXIS_STEP
  const first = reads[0]?.number ?? 0
  const right = width - RIGHT
  const bottom = height - FOOTER
  const x = (index: number): number => LEFT + (Math.min(index, slots) * (right - LEFT)) / slots
  const y = (share: number): number =>
    bottom - ((Math.max(-REACH, Math.min(REACH, share - values.threshold)) + REACH) * (bottom - TOP)) / (2 * REACH)
  const formatTime = (index: number): string => formatQuantity((first + index) * CONTROL_PERIOD, 'ms')
  const lines =
    high > low
      ? ([
          ['on above', high],
          ['off below', low],
        ] as const)
      : ([['on above', high]] as const)
  const spread = Math.max(0, 14 - (y(low) - y(high))) / 2
  return (
    <>
      <g data-object="thresholds">
        <rect className="switch-band" x={LEFT} y={y(high)} width={right - LEFT} height={y(low) - y(high)} />
        {lines.map(([words, share], n) => (
          <g key={words}>
            <path className="plot-line" strokeDasharray="5 4" d={`M${LEFT} ${y(share)}H${right}`} />
            <text x={right + 4} y={y(share) + (lines.length > 1 ? (2 * n - 1) * spread : 0)}>
              {words} {formatPercent(share)}
            </text>
          </g>
        ))}
      </g>
      <text x={LEFT - 6} y={(TOP + bottom) / 2} textAnchor="end">
        Utilization
      </text>
      <g data-object="readings">
        <polyline className="switch-trace" points={reads.map(({ value }, n) => `${x(n)},${y(value)}`).join(' ')} />
        {reads.map(({ number, value }, n) => (
          <circle key={number} className="switch-dot" cx={x(n)} cy={y(value)} r={2.5} />
        ))}
      </g>
      <g data-object="pool" transform={`translate(0 ${bottom + 8})`}>
        <text x={LEFT - 6} y={STRIP / 2} textAnchor="end">
          Spare pool
        </text>
        <rect className="switch-state" x={LEFT} width={x(reads.length) - LEFT} height={STRIP} />
        {reads.map((read, n) => (
          <rect
            key={read.number}
            className="switch-state"
            data-state={stateOf(read)}
            x={x(n)}
            width={x(n + 1) - x(n)}
            height={STRIP}
          />
        ))}
        <text className="plot-main" x={right + 4} y={STRIP / 2}>
          {formatCount(own, 'changes')}
        </text>
      </g>
      <g transform={`translate(0 ${height - 14})`}>
        <text x={4}>
          {first === 0 ? '0 s' : formatTime(0)} to {formatTime(slots)}
        </text>
        <StateLegend reads={reads} left={LEFT + 10} />
      </g>
    </>
  )
}

/** Names the states that the strip contains. */
function StateLegend({ left, reads }: { readonly left: number; readonly reads: readonly SwitchReading[] }) {
  const shown = Object.entries(stateLabels).filter(([state]) => reads.some((read) => stateOf(read) === state))
  const widths = shown.map(([, label]) => 26 + 5.6 * label.length)
  return shown.map(([state, label], n) => (
    <g key={state} transform={`translate(${widths.slice(0, n).reduce((sum, width) => sum + width, left)} 0)`}>
      <rect className="switch-state" data-state={state} y={-5} width={10} height={10} />
      <text x={14}>{label}</text>
    </g>
  ))
}
