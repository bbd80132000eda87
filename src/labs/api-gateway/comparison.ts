import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainHarm({ other, own }) {
    const ejected = own['noBackend']! - other['noBackend']!
    const limited = own['limitedUsers']! - other['limitedUsers']!
    if (ejected > Math.max(0, limited))
      return 'All backends had errors, so the breakers ejected every one, leaving none for requests.'
    return limited > 0 && 'The rate limits, which are meant for abusive clients, also rejected legitimate users.'
  },
  explainNoGain: ({ own }) =>
    own['noBackend']! > 0 &&
    'At times the breakers had ejected every backend. ' +
      'Breakers and retries route around a broken backend, but only while another one is healthy.',
}
