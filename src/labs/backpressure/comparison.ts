import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Backpressure slows the producers before lasting overload overflows the queue.',
  explainNoGain({ other, own, params }) {
    if (params.system !== 'queue' || !params.bounded) return false
    if (other['lost'] === 0 && own['lost'] === 0) return ['The queue had room for every item.', 'lost']
    return (
      own['signals'] === 0 &&
      own['sent'] === other['sent'] && [
        'The queue sent no signal, so the producers never slowed down.',
        'signals',
        'sent',
      ]
    )
  },
}
