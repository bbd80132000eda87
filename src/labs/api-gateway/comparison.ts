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
    if (ejectedAll(evidence)) return ['The breakers ejected every backend.', 'noBackend']
    return countLimited(evidence) > 0 && ['The rate limits also rejected legitimate users.', 'limitedUsers']
  },
  explainNoGain: ({ other, own }) =>
    other['abusive']! > 2 * own['abusive']! &&
    other['failedAtBackend']! < NEGLIGIBLE_SHARE * other['served']! && [
      'The limit stopped the flood, but the backends coped without it.',
      'abusive',
      'failedAtBackend',
    ],
}
