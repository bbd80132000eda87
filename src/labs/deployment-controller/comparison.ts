import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Canary analysis rolls back a version with too many errors.',
  explainHarm: ({ other, own }) =>
    own['rolledBack']! > other['rolledBack']! &&
    own['overCapacity']! > 0 &&
    'Canary analysis should stop bad versions, but overload made it roll back a healthy one.',
  explainNoGain({ other, own }) {
    if (own['overCapacity']! > own['hurt']! / 2)
      return 'Too few pods were ready for the load, and a rollback adds no capacity.'
    // A release that was rolled back has no duration.
    const isUnchanged = own['hurt'] === other['hurt'] && !Number.isNaN(own['duration'])
    return (
      isUnchanged && own['hurt']! > 0 && 'The release has not been rolled back, so both runs affected as many users.'
    )
  },
}
