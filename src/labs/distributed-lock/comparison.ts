import type { Millis } from '../../base/units.ts'
import type { Evidence, LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

/** A shorter difference between two waits is hard to see in the pictures. */
const VISIBLE_WAIT: Millis = 1000

/** Whether a crash blocked one run's lock far longer, as when only that run had renewed it with a new TTL. */
function hasUnequalWaits({ other, own }: Evidence<typeof params>): boolean {
  const waits = [own, other].map((figures) => figures['crashWait'] || 0)
  const shorter = Math.min(...waits)
  return Math.max(...waits) - shorter > Math.max(shorter, VISIBLE_WAIT)
}

/** Blames the TTLs of the two crashed holders if the longer one belongs to the longer wait. */
const explainUnequalWaits = ({ other, own }: Evidence<typeof params>): string =>
  (own['crashTtl']! - other['crashTtl']!) * (own['crashWait']! - other['crashWait']!) > 0
    ? 'By chance, the two crashed holders had different TTLs.'
    : 'The two waits differ by chance of timing.'

export const comparison: LabComparison<typeof params> = {
  purpose: () => 'Fencing rejects late writes from a client whose lock expired.',
  // Fencing delays each grant, so random faults would otherwise meet different work in the two runs.
  keepUntil: ({ had }) => had(({ crashRate, pauseRate }) => crashRate + pauseRate > 0) && 'fenced',
  explainPrice({ other, own, params }) {
    if (own['writes']! + own['stale']! > 0 || own['fenced']! <= other['fenced']!) return false
    return params.workTime > params.ttl && params.heartbeat === 0
      ? 'Fencing rejected every write, because the work outlasts the TTL.'
      : 'Fencing rejected every write, so no work was stored.'
  },
  explainNoGain(evidence) {
    const { did, had, other, own, params } = evidence
    if (other['stale']! > 0)
      return (
        own['stale']! > 0 &&
        !had(({ fencing }) => fencing === 'none') &&
        'The storage had seen no higher token yet, so it accepted the stale write.'
      )
    if (
      params.fencing === 'published' &&
      own['lostLocks']! > 2 * other['lostLocks']! &&
      own['writes']! < other['writes']! / 2
    )
      return 'Fencing delays each grant, so short locks expired before their writes.'
    if (other['fenced']! > 0) return 'No stale write happened to arrive while fencing was off.'
    if (other['lostLocks']! > 0)
      return other['pausesAfterWrite']! >= other['lostLocks']!
        ? 'The holder had already sent its write when it paused, so nothing was stale.'
        : 'No former holder has written after its successor, so no write was stale.'
    if (hasUnequalWaits(evidence)) return `Fencing frees no lock. ${explainUnequalWaits(evidence)}`
    if (did('crash')) return 'A crashed client writes nothing, so fencing was not needed.'
    return did('pause') && other['lostLocks'] === 0
      ? 'No holder has paused beyond its TTL, so no write was stale.'
      : 'No client has lost its lock while working, so no write was stale.'
  },
}
