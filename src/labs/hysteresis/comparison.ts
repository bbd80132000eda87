import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

/** Up to this many state changes are no flapping. */
const FEW_CHANGES = 4

export const comparison: LabComparison<typeof params> = {
  purpose: ({ band }) =>
    `${band > 0 ? 'Hysteresis' : 'Filtering'} stops flapping when noisy readings stay near the threshold.`,
  explainNoGain({ did, had, other, own, params }) {
    const isSteady = !had(({ level, noise }) => level !== params.level || noise !== params.noise)
    const hasOnlyBand = params.band > 0 && params.inARow === 1 && params.averaged === 1
    if (did('wild') && isSteady && hasOnlyBand && params.level < params.threshold && own['changes']! > 0)
      return 'The outlier jumped across the whole band, and only debouncing would have ignored it.'
    return other['changes']! <= FEW_CHANGES && 'Even with a single threshold, the switch hardly changed state.'
  },
}
