import { formatCount, formatDuration } from '../../../base/units.ts'
import { policiesOf } from '../model/hpa-audit.ts'
import type { ScalingParams } from '../params/index.ts'

/** Says what limits the HPA's next step, since it has no cooldown. */
const describeHpaLimit =
  (direction: 'Up' | 'Down') =>
  (params: ScalingParams): string | undefined => {
    if (params.policy !== 'hpa') return undefined
    if (!params.hpaBehavior)
      return direction === 'Up'
        ? 'The HPA has no cooldown, so the next evaluation may scale up again'
        : 'The HPA scales down again only when its stabilization window of {hpaDownWindow} allows it'
    const limits = policiesOf(params, direction).map(
      ({ period, type, value }) =>
        `${type === 'Pods' ? formatCount(value, 'pods') : `${value}%`} per ${formatDuration(period)}`,
    )
    const selected = params[`hpa${direction}Select`] === 'min' ? 'less' : 'more'
    const choice = limits.length > 1 ? `, whichever is ${selected}` : ''
    return `The HPA’s scale${direction} policy limits its next step: it allows ${limits.join(' or ') || 'no change'}${choice}`
  }

export const partMessages = {
  'machine.addedFreely': describeHpaLimit('Up'),
  'machine.removedFreely': describeHpaLimit('Down'),
}
