import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm: ({ other, own }) =>
    own['retries']! > other['retries']! &&
    own['timeouts']! > other['timeouts']! &&
    'Retries hide brief faults, but here they added load to an overloaded service.',
  explainNoGain: ({ had, other, own }) =>
    own['retries']! > other['retries']! &&
    other['timeouts']! > 0 &&
    !had(({ errors }) => errors > 0) &&
    'Requests timed out in the service’s queue, and retries add no capacity. ' +
      'They help with brief faults, while the service has capacity to spare.',
}
