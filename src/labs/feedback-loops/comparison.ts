import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params.ts'
import { isThrottled } from './params.ts'

/** At this error rate, a few retries rescue hardly any request. */
const NEARLY_ALL = 0.9
/** A count is negligible below this share of the one that it is compared with. */
const NEGLIGIBLE_SHARE = 0.01

export const comparison: LabComparison<typeof params> = {
  purpose({ late, waiting }) {
    if (isThrottled({ late })) return 'Throttling relieves a service that retries would keep overloaded.'
    return late === 'none' && waiting !== 'fixed'
      ? 'Capacity feedback changes the capacity when requests have to wait.'
      : 'Retries hide brief faults while the service has spare capacity.'
  },
  explainHarm({ other, own }) {
    if (own['throttled']! > other['throttled']!)
      return 'Throttling relieves an overloaded service, but it also held back useful requests.'
    return (
      own['retries']! > other['retries']! &&
      own['timeouts']! > other['timeouts']! &&
      'Retries hide brief faults, but here they added load to an overloaded service.'
    )
  },
  explainNoGain({ had, other, own, params }) {
    if (isThrottled(params) && own['throttled']! < NEGLIGIBLE_SHARE * own['succeeded']!)
      return 'The clients throttled hardly any request, so the load stayed the same.'
    const isUnchanged = own['succeeded'] === other['succeeded'] && own['retries'] === 0 && own['timeouts'] === 0
    if (isUnchanged && own['succeeded']! > NEGLIGIBLE_SHARE * own['served']!)
      return 'No attempt timed out or was retried, so both runs did the same.'
    if (own['retries']! <= other['retries']!) return false
    if (other['timeouts']! > other['succeeded']! / 3)
      return 'Requests timed out in the service’s queue, and retries add no capacity.'
    return had(({ errors }) => errors >= NEARLY_ALL) && 'Nearly every attempt met an error, so the retries failed too.'
  },
}
