import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

/** Up to this many state changes are no flapping. */
const FEW_CHANGES = 4

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ did, had, other, own, params }) {
    if (params.band === 0) return false
    const isSteady = !had(({ level, noise }) => level !== params.level || noise !== params.noise)
    if (
      did('wild') &&
      isSteady &&
      params.level < params.threshold &&
      own['changes']! > 0 &&
      params.inARow === 1 &&
      params.averaged === 1
    )
      return (
        'The outlier jumped across the whole band, so the switch flipped anyway. ' +
        'Hysteresis stops flapping from small noise, while debouncing ignores a single outlier.'
      )
    return (
      other['changes']! <= FEW_CHANGES &&
      'Even with a single threshold, the switch hardly changed state. ' +
        'Hysteresis stops flapping when noisy readings stay near the threshold, but delays real changes.'
    )
  },
}
