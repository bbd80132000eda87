import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Backpressure slows the producers before lasting overload overflows the queue.',
  explainNoGain({ did, other, own, params }) {
    if (params.system !== 'queue' || !params.bounded) return false
    if (other['lost'] === 0 && own['lost'] === 0) return 'The queue had room for every item, so none was lost.'
    if (own['signals'] === 0 && own['sent'] === other['sent'])
      return 'The queue has sent no signal, so the producers never slowed down.'
    return (
      did('burst') &&
      own['lost']! > 0 &&
      params.feedbackDelay > 0 &&
      'The sudden burst filled the queue before the signal reached the producers.'
    )
  },
}
