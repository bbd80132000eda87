import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain: ({ other, own }) =>
    own['rejected'] === 0 &&
    other['timedOut']! + other['failed']! > 0 &&
    'The breaker rejected no call, so it spared nobody a failure. ' +
      'It makes calls fail fast only after enough failures have opened it.',
}
