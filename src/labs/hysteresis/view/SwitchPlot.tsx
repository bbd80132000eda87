import { formatDuration, formatNumber, formatPercent } from '../../../base/units.ts'
import { CONTROL_PERIOD } from '../../../kits/control/loop.ts'
import { Card } from '../../../view/Card.tsx'
import { Plot } from '../../../view/Plot.tsx'
import { Total } from '../../../view/Total.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import { type SwitchingParams, singleThresholdRules, userSwitchRules } from '../params.ts'
import type { SwitchPlotData, SwitchReading } from './data.ts'
import { describeReadings, describeStrip, STRIP_HEIGHT, Strip, StripLegend, type Which } from './Strip.tsx'

/** Pixel offsets: the On line from the top, and the Off line and the axis from the bottom. */
const ON = 12
const OFF = 42
const AXIS = 18
const LEFT = 44
const RIGHT = 14
/** Utilization range plotted below and above the center threshold. */
const BELOW = 0.3
const ABOVE = 0.2
/** Below this width in pixels, only two axis labels fit. */
const NARROW = 240
/** Number of recent readings drawn. */
const TRAIL = 21
const READINGS_PER_MINUTE = 120

export type Scale = (value: number) => number
type Rule = ReturnType<typeof userSwitchRules>

interface SwitchPlotProps {
  readonly which: Which
  readonly planes: SwitchPlotData
  readonly values: SwitchingParams
}

/** Plots a switch's hysteresis loop, with readings on the x-axis and the on/off state on the y-axis. */
export function SwitchPlot({ planes, values, which }: SwitchPlotProps) {
  const own = which === 'own'
  const rule = own ? userSwitchRules(values) : singleThresholdRules(values)
  const last = planes.reads.at(-1)
  const from = values.threshold - BELOW
  const wide = (width: number): number => Math.max(80, width - LEFT - RIGHT) / (BELOW + ABOVE)
  const across =
    (width: number): Scale =>
    (share) =>
      LEFT + Math.min(BELOW + ABOVE, Math.max(0, share - from)) * wide(width)
  const handle = (width: number, height: number) =>
    own && (
      <Grip
        param="band"
        place={(band) => across(width)(values.threshold + band) / width}
        style={{ top: ON, height: height - OFF - ON }}
      />
    )
  const damping = own ? describeDamping(rule, planes) : ''
  return (
    <Card
      isHighlighted={own}
      title={own ? (rule.high > rule.low ? 'Two thresholds' : 'Your switch') : 'One threshold'}
      note={`on above ${formatPercent(rule.high)}, off below ${formatPercent(rule.low)}${damping}`}
    >
      <p className="switch-times" data-many={planes[which] > 9}>
        <Total>
          <strong>{formatNumber(planes[which])}</strong> {planes[which] === 1 ? 'change' : 'changes'}
        </Total>
      </p>
      <Plot isSteady describe={() => [describeReadings(planes.reads.slice(-TRAIL), rule)]} height={96} overlay={handle}>
        {(width, height) => (
          <>
            <Rails rule={rule} x={across(width)} height={height} on={last?.[which] ?? false} />
            <Trail reads={planes.reads.slice(-TRAIL)} which={which} x={across(width)} off={height - OFF} />
            {(width < NARROW ? [0.2, 0.4] : [0.1, 0.2, 0.3, 0.4]).map((step) => (
              <text key={step} textAnchor="middle" x={across(width)(from + step)} y={height - 8}>
                {formatPercent(from + step)}
              </text>
            ))}
          </>
        )}
      </Plot>
      <div className="switch-strip">
        <Plot isSteady describe={() => [describeStrip('Spare pool', planes.reads, which)]} height={STRIP_HEIGHT + 2}>
          {(width) => <Strip reads={planes.reads} which={which} x={(n) => (n * width) / READINGS_PER_MINUTE} />}
        </Plot>
        <StripLegend reads={planes.reads} switches={[which]} note="Spare pool in the last minute" />
      </div>
      <p className="unseen">
        Now {last?.[which] ? 'on' : 'off'}. The last reading was {formatPercent(last?.value ?? NaN)}.
      </p>
    </Card>
  )
}

/** Describes the averaging, consecutive count and remaining cooldown, where enabled. */
const describeDamping = ({ averaged, hold, inARow }: Rule, { asked, left }: SwitchPlotData): string =>
  [
    averaged > 1 ? `, mean of ${averaged}` : '',
    inARow > 1 ? `, ${asked} of ${inARow} in a row` : '',
    hold > 0 && left > 0 ? `, cooldown ${formatDuration(left * CONTROL_PERIOD)} left` : '',
  ].join('')

interface RailsProps {
  readonly rule: Rule
  readonly on: boolean
  readonly x: Scale
  readonly height: number
}

function Rails({ height, on, rule: { high, low }, x }: RailsProps) {
  const off = height - OFF
  const axis = height - AXIS
  const left = x(low)
  const right = x(high)
  const risers = `M${left} ${ON}V${off - 6}m-4-5 4 5 4-5M${right} ${off}V${ON + 6}m-4 5 4-5 4 5`
  return (
    <>
      {high > low && <rect className="switch-band" x={left} y={ON} width={right - left} height={off - ON} />}
      {high > low && <path className="plot-line" d={risers} />}
      {right - left > 96 && (
        <text textAnchor="middle" x={(left + right) / 2} y={(ON + off) / 2}>
          no change
        </text>
      )}
      <path className="switch-rail" data-now={on} d={`M${left} ${ON}H${x(1)}`} />
      <path className="switch-rail" data-now={!on} d={`M${LEFT} ${off}H${right}`} />
      <text x={6} y={ON} className={on ? 'plot-main' : ''}>
        On
      </text>
      <text x={6} y={off} className={on ? '' : 'plot-main'}>
        Off
      </text>
      <path className="plot-grid" d={`M${left} ${off}V${axis}M${right} ${high > low ? off : ON}V${axis}`} />
    </>
  )
}

interface TrailProps {
  readonly reads: readonly SwitchReading[]
  readonly which: Which
  readonly x: Scale
  /** Y coordinate of the Off line. */
  readonly off: number
}

/** Draws recent readings as dots, joined by a line where the state changed. */
function Trail({ off, reads, which, x }: TrailProps) {
  const height = (read: SwitchReading): number => (read[which] ? ON : off)
  return reads.map((read, n) => {
    const before = reads[n - 1]
    const newest = n === reads.length - 1
    const jumps = before && before[which] !== read[which]
    return (
      <g key={read.number} opacity={newest ? 1 : 0.2 + (0.6 * n) / TRAIL}>
        {jumps && (
          <path
            className="plot-line switch-jump"
            data-wrong={read[which] !== read.needed}
            d={`M${x(before.value)} ${height(before)}L${x(read.value)} ${height(read)}`}
          />
        )}
        <circle
          className={newest ? 'plot-here' : 'switch-read'}
          cx={x(read.value)}
          cy={height(read)}
          r={newest ? 7 : 4}
        />
      </g>
    )
  })
}
