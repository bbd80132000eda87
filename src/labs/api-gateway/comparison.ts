import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Breakers avoid broken backends, and limits stop abuse.',
  explainHarm({ other, own }) {
    const ejected = own['noBackend']! - other['noBackend']!
    const limited = own['limitedUsers']! - other['limitedUsers']!
    if (ejected > Math.max(0, limited))
      return 'Breakers route around a broken backend, but here they ejected every backend.'
    return limited > 0 && 'Rate limits are meant for abusive clients, but they also rejected legitimate users.'
  },
  explainNoGain: ({ own }) =>
    own['failedAtBackend']! > own['served']! &&
    'Most requests failed at the backends, so retries found no better backend to use.',
}
