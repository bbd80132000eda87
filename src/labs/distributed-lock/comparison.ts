import type { LabComparison } from '../../contract/comparison.ts'
import type { params } from './params/index.ts'

export const comparison: LabComparison<typeof params> = {
  explainNoGain({ did, other, params }) {
    if (other['stale']! > 0 || params.guard !== 'none') return false
    if (did('crash') && other['lostLocks'] === 0)
      return (
        'Fencing is not needed after a crash, because a dead client writes nothing. ' +
        'It rejects late writes from a paused client whose lock expired.'
      )
    return other['lostLocks'] === 0
      ? 'No client lost its lock while working, so fencing had no stale write to reject. ' +
          'It helps when a holder pauses beyond its TTL.'
      : 'No former holder wrote after its successor, so fencing had no stale write to reject. ' +
          'It protects the storage from such late writes.'
  },
}
