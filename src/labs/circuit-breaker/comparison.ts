import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Once enough failures open it, the breaker makes calls fail fast.',
  explainNoGain: ({ other, own }) =>
    own['rejected'] === 0 && other['timedOut']! + other['failed']! > 0 && ['The breaker rejected no call.', 'rejected'],
}
