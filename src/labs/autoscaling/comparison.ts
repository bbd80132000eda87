import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

/** Runs whose slow requests differ by less than this part had the same capacity. */
const SAME_CAPACITY_TOLERANCE = 0.001

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Autoscaling adds instances when overload lasts longer than a startup.',
  explainNoGain({ other, own }) {
    if (other['failed']! < 1 && own['failed']! < 1) return 'No request failed even with a fixed number of instances.'
    if (Math.abs(own['slow']! - other['slow']!) <= SAME_CAPACITY_TOLERANCE * other['slow']!)
      return 'No additional instance was ready in time, so both runs did equally badly.'
    return (
      own['failed'] === other['failed'] &&
      own['billed']! > other['billed']! &&
      'The additional instances came too late to prevent any failure.'
    )
  },
}
