import type { Evidence, LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'
import { listProtections } from './without.ts'

/** Failures are negligible below this share of the served requests. */
const NEGLIGIBLE_SHARE = 0.1

const PURPOSES = {
  breakers: 'Breakers avoid broken backends.',
  retries: 'Retries give a failed request another attempt.',
  limits: 'Limits stop abuse, but do not avoid a broken backend.',
}

const countLimited = ({ other, own }: Evidence<typeof params>): number => own['limitedUsers']! - other['limitedUsers']!

/** Whether more requests failed for lack of a backend than at a rate limit. */
const ejectedAll = (evidence: Evidence<typeof params>): boolean =>
  evidence.own['noBackend']! - evidence.other['noBackend']! > Math.max(0, countLimited(evidence))

export const comparison: LabComparison<typeof params> = {
  purpose(values) {
    const on = listProtections(values)
    if (on.includes('breakers') && on.includes('limits'))
      return 'Breakers avoid broken backends, and limits stop abuse.'
    return PURPOSES[on[0] ?? 'breakers']
  },
  explainHarm(evidence) {
    if (ejectedAll(evidence)) return 'Breakers route around a broken backend, but here they ejected every backend.'
    return (
      countLimited(evidence) > 0 &&
      'Rate limits are meant for abusive clients, but they also rejected legitimate users.'
    )
  },
  explainNoGain({ other, own }) {
    if (own['retries']! > 0 && own['failedAtBackend']! > own['served']!)
      return 'Most requests failed at the backends, so retries found no better backend to use.'
    return (
      other['abusive']! > 2 * own['abusive']! &&
      other['failedAtBackend']! < NEGLIGIBLE_SHARE * other['served']! &&
      'The limit stopped the flood, but even without it, the backends failed few requests.'
    )
  },
}
