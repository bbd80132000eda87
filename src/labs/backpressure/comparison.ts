import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ did, other, own, params }) {
    if (params.system !== 'queue' || !params.bounded) return false
    if (other['lost'] === 0 && own['lost'] === 0)
      return (
        'The queue had room for every item, so backpressure had no loss to prevent. ' +
        'It slows the producers when the queue would otherwise overflow.'
      )
    return (
      did('burst') &&
      own['lost']! > 0 &&
      params.feedbackDelay > 0 &&
      'The burst filled the queue before the backpressure signal reached the producers. ' +
        'Backpressure prevents loss under lasting overload, but not in a sudden burst.'
    )
  },
}
