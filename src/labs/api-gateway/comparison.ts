import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

/** Failures are negligible below this share of the served requests. */
const NEGLIGIBLE_SHARE = 0.1

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Breakers avoid broken backends, and limits stop abuse.',
  explainHarm({ other, own }) {
    const ejected = own['noBackend']! - other['noBackend']!
    const limited = own['limitedUsers']! - other['limitedUsers']!
    if (ejected > Math.max(0, limited))
      return 'Breakers route around a broken backend, but here they ejected every backend.'
    return limited > 0 && 'Rate limits are meant for abusive clients, but they also rejected legitimate users.'
  },
  explainNoGain({ other, own }) {
    if (own['failedAtBackend']! > own['served']!)
      return 'Most requests failed at the backends, so retries found no better backend to use.'
    return (
      other['abusive']! > 2 * own['abusive']! &&
      other['failedAtBackend']! < NEGLIGIBLE_SHARE * other['served']! &&
      'The limit stopped the flood, but even without it, the backends failed few requests.'
    )
  },
}
