import { sum } from '../../../base/math.ts'
import { formatCount, formatPercent, formatQuantity } from '../../../base/units.ts'
import { CONTROL_PERIOD } from '../../../kits/control/loop.ts'
import { Plot } from '../../../view/Plot.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Grip } from '../../../view/touch/Grip.tsx'
import { type SwitchingParams, userSwitchRules } from '../params.ts'
import type { SwitchPlotData, SwitchReading } from './data.ts'

const LEFT = 88
const RIGHT = 92
const TOP = 12
/** Height of the pool's strip, its legend and the time labels below the readings. */
const FOOTER = 50
const STRIP = 16
const STRIP_PITCH = 26
/** Utilization plotted on each side of the center threshold. */
const REACH = 0.24
/** The time axis grows in steps of this many readings. */
const AXIS_STEP = 20

/** What the spare pool does during a reading, and whether that is right. */
const stateOf = (
  { needed, ...isOn }: SwitchReading,
  which: keyof typeof switchNames,
): keyof typeof stateLabels | 'off' => (isOn[which] ? (needed ? 'on' : 'needless') : needed ? 'missed' : 'off')

const switchNames = { own: 'Your switch', single: 'One threshold' } as const
const stateLabels = { on: 'on', needless: 'on, not needed', missed: 'off, but needed' } as const

/** The height of a utilization in the plot, from 0 to 1. */
const placeShare = (share: number, { threshold }: SwitchingParams): number =>
  Math.max(0, Math.min(1, 0.5 + (share - threshold) / (2 * REACH)))

const countSlots = (reads: readonly SwitchReading[]): number =>
  Math.max(1, Math.ceil((reads.length - 1) / AXIS_STEP)) * AXIS_STEP

/** Plots the readings against the thresholds over time, above the state of the spare pool. */
export function ReadingsPlot(props: Omit<ReadingsProps, 'width' | 'height'>) {
  const { comparesSwitches, planes } = props
  const last = planes.reads.at(-1)
  const extra = comparesSwitches ? STRIP_PITCH : 0
  return (
    <div className="switch-readings">
      <Plot height={110} overlay={(width, height) => <Handles {...props} width={width} height={height - extra} />}>
        {(width, height) => <Readings {...props} width={width} height={height - extra} />}
      </Plot>
      <p className="unseen">
        The spare pool is {last?.own ? 'on' : 'off'}, after {formatCount(planes.own, 'changes')}. The last reading was{' '}
        {formatPercent(last?.value ?? NaN)}.
      </p>
    </div>
  )
}

interface ReadingsProps {
  /** Adds a strip for a switch with one threshold. A lesson compares two runs instead. */
  readonly comparesSwitches: boolean
  readonly planes: SwitchPlotData
  readonly values: SwitchingParams
  readonly width: number
  readonly height: number
}

/** Handles for the true utilization, the upper threshold and the start of the moving average's window. */
function Handles({ height, planes: { reads }, values, width }: ReadingsProps) {
  const track = { top: TOP, height: height - FOOTER - TOP, width: 0 }
  const wide = width - LEFT - RIGHT
  return (
    <>
      <Grip param="level" vertical place={(level) => placeShare(level, values)} style={{ ...track, left: LEFT + 12 }} />
      <Grip
        param="band"
        vertical
        place={(band) => placeShare(values.threshold + band, values)}
        style={{ ...track, left: LEFT + wide / 2 }}
      />
      <Grip
        param="averaged"
        place={(count) => (reads.length - count) / countSlots(reads)}
        style={{ left: LEFT, width: wide, top: height - FOOTER - 6, height: 0 }}
      />
    </>
  )
}

/** Returns the mean of the last `count` readings at each reading. */
const listAverages = (reads: readonly SwitchReading[], count: number): readonly number[] =>
  reads.map(
    (_, n) => sum(reads.slice(Math.max(0, n + 1 - count), n + 1).map(({ value }) => value)) / Math.min(count, n + 1),
  )

function Readings({ comparesSwitches, height, planes, values, width }: ReadingsProps) {
  const { reads } = planes
  const switches = comparesSwitches ? (['own', 'single'] as const) : (['own'] as const)
  const hasLevelGrip = usePictureControls().number('level') !== undefined
  const slots = countSlots(reads)
  const first = reads[0]?.number ?? 0
  const right = width - RIGHT
  const bottom = height - FOOTER
  const x = (index: number): number => LEFT + (Math.min(index, slots) * (right - LEFT)) / slots
  const y = (share: number): number => bottom - placeShare(share, values) * (bottom - TOP)
  const radius = height > 300 ? 4 : 2.5
  const windowStart = x(Math.max(0, reads.length - values.averaged))
  const formatTime = (index: number): string => formatQuantity((first + index) * CONTROL_PERIOD, 'ms')
  return (
    <>
      <Thresholds values={values} y={y} right={right} />
      {comparesSwitches && <path className="switch-trace" d={`M${LEFT} ${y(values.threshold)}H${right}`} />}
      <text x={LEFT - 6} y={y(hasLevelGrip ? values.level : values.threshold)} textAnchor="end">
        <tspan className="scene-name">Utilization</tspan>
        {hasLevelGrip && (
          <tspan x={LEFT - 6} dy={13}>
            actual {formatPercent(values.level)}
          </tspan>
        )}
      </text>
      {hasLevelGrip && <path className="switch-mean" d={`M${LEFT} ${y(values.level)}H${right}`} data-object="level" />}
      <path
        className="switch-change"
        d={reads
          .map((read, n) => (n > 0 && read.own !== reads[n - 1]?.own ? `M${x(n)} ${y(read.value)}V${bottom + 8}` : ''))
          .join('')}
      />
      {values.averaged > 1 && (
        <g data-object="mean">
          <rect
            className="switch-window"
            x={windowStart}
            y={TOP}
            width={Math.max(0, x(reads.length - 1) - windowStart)}
            height={bottom - TOP}
          />
          <polyline
            className="switch-mean"
            points={listAverages(reads, values.averaged)
              .map((mean, n) => `${x(n)},${y(mean)}`)
              .join(' ')}
          />
          <text x={right + 4} y={TOP + 4}>
            mean of {values.averaged}
          </text>
        </g>
      )}
      <g data-object="readings">
        <polyline className="switch-trace" points={reads.map(({ value }, n) => `${x(n)},${y(value)}`).join(' ')} />
        {reads.map(({ number, value }, n) => (
          <circle key={number} className="switch-dot" cx={x(n)} cy={y(value)} r={radius} />
        ))}
      </g>
      {switches.map((which, row) => (
        <g
          key={which}
          data-object={which === 'own' ? 'pool' : undefined}
          transform={`translate(0 ${bottom + 8 + row * STRIP_PITCH})`}
        >
          <text className="scene-name" x={LEFT - 6} y={STRIP / 2} textAnchor="end">
            {comparesSwitches ? switchNames[which] : 'Spare pool'}
          </text>
          <Strip reads={reads} which={which} x={x} />
          <text className="plot-main" x={right + 4} y={STRIP / 2}>
            {formatCount(planes[which], 'changes')}
          </text>
        </g>
      ))}
      <g transform={`translate(0 ${height - 14 + (switches.length - 1) * STRIP_PITCH})`}>
        <text x={4}>
          {first === 0 ? '0 s' : formatTime(0)} to {formatTime(slots)}
        </text>
        <StateLegend states={reads.flatMap((read) => switches.map((which) => stateOf(read, which)))} left={LEFT + 10} />
      </g>
    </>
  )
}

interface StripProps {
  readonly reads: readonly SwitchReading[]
  readonly which: keyof typeof switchNames
  readonly x: (index: number) => number
}

/** A switch's output as a square wave, coloured by whether the pool was needed. */
const Strip = ({ reads, which, x }: StripProps) => (
  <>
    {reads.map((read, n) => (
      <rect
        key={read.number}
        className="switch-state"
        data-state={stateOf(read, which)}
        x={x(n)}
        width={x(n + 1) - x(n)}
        height={STRIP}
      />
    ))}
    <path
      className="switch-output"
      d={`M${LEFT} ${STRIP}${reads.map((read, n) => `V${read[which] ? 0 : STRIP}H${x(n + 1)}`).join('')}`}
    />
  </>
)

interface ThresholdsProps {
  readonly values: SwitchingParams
  readonly y: (share: number) => number
  readonly right: number
}

function Thresholds({ right, values, y }: ThresholdsProps) {
  const { high, low } = userSwitchRules(values)
  const lines = high > low ? { 'on above': high, 'off below': low } : { 'on above': high }
  const spread = high > low ? Math.max(0, 14 - (y(low) - y(high))) / 2 : 0
  return (
    <g data-object="thresholds">
      <rect className="switch-band" x={LEFT} y={y(high)} width={right - LEFT} height={y(low) - y(high)} />
      {Object.entries(lines).map(([words, share], n) => (
        <g key={words}>
          <path className="plot-line" strokeDasharray="5 4" d={`M${LEFT} ${y(share)}H${right}`} />
          <text x={right + 4} y={y(share) + (2 * n - 1) * spread}>
            {words} {formatPercent(share)}
          </text>
        </g>
      ))}
    </g>
  )
}

/** Names the states that the strip contains. */
function StateLegend({ left, states }: { readonly left: number; readonly states: readonly string[] }) {
  const shown = Object.entries(stateLabels).filter(([state]) => states.includes(state))
  const widths = shown.map(([, label]) => 26 + 5.6 * label.length)
  return shown.map(([state, label], n) => (
    <g key={state} transform={`translate(${widths.slice(0, n).reduce((sum, width) => sum + width, left)} 0)`}>
      <rect className="switch-state" data-state={state} y={-5} width={10} height={10} />
      <text x={14}>{label}</text>
    </g>
  ))
}
