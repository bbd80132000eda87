import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Once enough failures open it, the breaker makes calls fail fast.',
  explainNoGain({ other, own }) {
    const hasFailures = other['timedOut']! + other['failed']! > 0
    if (own['rejected']! > 0) {
      if (!hasFailures) return 'The breaker rejected calls although the backend was healthy.'
      return (
        own['failed'] === other['failed'] &&
        'The breaker opened, but the calls that it rejected would not have failed yet.'
      )
    }
    return hasFailures
      ? 'The breaker rejected no call, so it spared nobody a failure.'
      : 'No call has failed, so the breaker had nothing to do.'
  },
}
