import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm: ({ other, own }) =>
    own['rolledBack']! > other['rolledBack']! &&
    own['overCapacity']! > 0 &&
    'Canary analysis mistook overload for a bad version, and rolled back a healthy release.',
  explainNoGain: ({ own }) =>
    own['overCapacity']! > own['hurt']! / 2 &&
    'The pods were overloaded, and a rollback adds no capacity. ' +
      'Canary analysis limits the harm of a bad version, not of too much load.',
}
