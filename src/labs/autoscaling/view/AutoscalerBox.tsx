import { formatCount, formatDuration, formatNumber, type Millis } from '../../../base/units.ts'
import type { Tone } from '../../../machine/part.ts'
import { MechanismBox } from '../../../view/system/Boxes.tsx'
import { usePictureControls } from '../../../view/touch/controls.ts'
import { Gauge } from '../../../view/touch/Gauge.tsx'
import type { ScalingSystemData } from './data/system.ts'

export const formatTimeLeft = (time: Millis): string => formatDuration(Math.max(0, Math.ceil(time / 1000) * 1000))

/** Returns what the autoscaler is doing, and the figure behind it. */
export function describeAutoscaler(system: ScalingSystemData): readonly [status: string, tone: Tone, note: string] {
  const { actions, change, cooldownLeft, isFlapping, isOverloaded, reading, startupLeft } = system
  if (isFlapping) return ['flapping', 'failed', formatCount(actions, 'scaling actions')]
  if (change !== 0)
    return [`${change > 0 ? 'added' : 'removed'} ${formatNumber(Math.abs(change))}`, 'caution', `saw ${reading}`]
  if (Number.isNaN(cooldownLeft)) return ['no change', isOverloaded ? 'idle' : 'fine', `saw ${reading}`]
  return ['cooldown', 'idle', startupLeft > 0 ? 'waits for startup' : `${formatTimeLeft(cooldownLeft)} left`]
}

/** The autoscaler, with a step line of the instance count that it has asked for. */
export function AutoscalerBox({ compact, system }: { readonly compact: boolean; readonly system: ScalingSystemData }) {
  const { cooldown, history, isFlapping } = system
  const [status, tone, note] = describeAutoscaler(system)
  const hasGauge = usePictureControls().number('cooldownUp') !== undefined && cooldown >= 0 && compact
  const least = Math.min(...history)
  const most = Math.max(...history)
  const line = history.map((count, step) => `${step === 0 ? 'M0 ' : 'V'}${most - count}h1`).join('')
  return (
    <MechanismBox title={`Autoscaler: ${status}`} tone={tone} note={note} object="autoscaler">
      <div className="scaling-history" aria-hidden>
        <small>
          {least === most ? formatCount(most, 'instances') : `ran ${formatNumber(least)} to ${formatNumber(most)}`}
        </small>
        <svg viewBox={`0 -0.5 ${history.length} ${most - least + 1}`} preserveAspectRatio="none" aria-hidden="true">
          <path d={line} />
        </svg>
        {!hasGauge && cooldown > 0 && <small>{formatNumber(cooldown / 1000)} s cooldown</small>}
        {!hasGauge && cooldown === 0 && isFlapping && <small>no cooldown</small>}
      </div>
      {hasGauge && <Gauge param="cooldownUp" label="Waits" />}
    </MechanismBox>
  )
}
