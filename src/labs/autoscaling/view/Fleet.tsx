import { formatNumber, formatPercent } from '../../../base/units.ts'
import type { TileVariant } from '../../../view/system/Tiles.tsx'
import { Grip } from '../../../view/touch/Grip.tsx'
import { Press } from '../../../view/touch/Press.tsx'
import { usesThresholds } from '../params/conditions.ts'
import type { ScalingParams } from '../params/index.ts'
import type { ScalingSystemData } from './data/system.ts'

/** Larger fleets share bars, so that they fit on a phone. */
const MAX_BARS = 20
/** The utilization at the top of the scale. Load that the instances cannot serve is drawn above 100%. */
const FULL_SCALE = 1.2

/** A setting on the utilization scale. `full` is its value at 100%. */
interface Threshold {
  readonly param: 'upper' | 'lower' | 'perInstance'
  readonly label: string
  readonly text: string
  readonly full: number
}

function listThresholds(params: ScalingParams): readonly Threshold[] {
  if (usesThresholds(params))
    return [
      { param: 'upper', label: 'add above', text: formatPercent(params.upper), full: 1 },
      { param: 'lower', label: 'remove below', text: formatPercent(params.lower), full: 1 },
    ]
  if (params.policy !== 'predictive') return []
  return [
    { param: 'perInstance', label: 'plan for', text: `${formatNumber(params.perInstance)}/s`, full: params.capacity },
  ]
}

const toHeight = (utilization: number): string => `${100 * Math.min(1, utilization / FULL_SCALE)}%`

interface FleetProps {
  readonly system: ScalingSystemData
  readonly params: ScalingParams
  readonly phases: readonly (readonly [look: TileVariant, count: number, label: string])[]
}

/** A bar per instance, filled to the mean CPU utilization and crossed by the autoscaler's thresholds. */
export function Fleet({ params, phases, system: { canScale, capacity, cpu, isDesigned, load } }: FleetProps) {
  const each = Math.ceil(phases.reduce((sum, [, count]) => sum + count, 0) / MAX_BARS) || 1
  const bars = phases.flatMap(([look, count]) => new Array<TileVariant>(Math.ceil(count / each)).fill(look))
  const thresholds = canScale && !isDesigned ? listThresholds(params) : []
  const excess = capacity > 0 ? Math.min(FULL_SCALE, load / capacity) - 1 : 0
  const style = {
    height: toHeight(1),
    '--cpu': `${Math.round(100 * (cpu || 0))}%`,
    '--excess': `${Math.round(100 * Math.max(0, excess))}%`,
  }
  return (
    <div className="scaling-fleet">
      <div className="scaling-bars" style={style}>
        {[...bars.entries()].map(([position, look]) => (
          <i key={position} data-look={look} />
        ))}
        <Press name="Instances" act="kill" label="Crash one" quiet />
      </div>
      {each > 1 && <small>1 bar = {each} instances</small>}
      {thresholds.map(({ full, label, param, text }) => (
        <div key={param} className="scaling-threshold" data-object={param}>
          <div style={{ bottom: toHeight(params[param] / full) }}>
            <span>
              <span>{label}</span> {text}
            </span>
          </div>
          <Grip param={param} label={label} place={(value) => value / full / FULL_SCALE} vertical />
        </div>
      ))}
    </div>
  )
}
