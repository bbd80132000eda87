import type { Millis } from '../../base/units.ts'
import type { Overdue, WorstCase } from '../../contract/overdue.ts'
import { asFailures, asLatency, overdueAge } from '../../kits/overdue.ts'
import type { ClusterWorld } from './model/world.ts'
import type { params } from './params.ts'

type ClusterWorstCase = WorstCase<typeof params, ClusterWorld>

/** A forwarded write takes four network delays. */
const sentBefore = ({ latency }: { readonly latency: Millis }, now: Millis): Millis => now - overdueAge(4 * latency)

/** Returns the `write` flag of each open request that arrived before `time`. */
function listOverdue(
  { requests: { at, freeCount, freeRows, used, write } }: ClusterWorld,
  time: Millis,
): readonly number[] {
  const free = new Set(freeRows.subarray(0, freeCount))
  return [...write.subarray(0, used + freeCount)].filter((_, row) => !free.has(row) && at[row]! < time)
}

/** Applies a worst case to the overdue writes (1) or reads (0) only. */
const forKind =
  (write: 0 | 1, worstCase: ClusterWorstCase): ClusterWorstCase =>
  (value, run) => {
    const count = listOverdue(run.world, sentBefore(run.params, run.now)).filter((kind) => kind === write).length
    return count > 0 ? worstCase(value, { ...run, count }) : value
  }

/** Reads and writes that hang under a long timeout. */
export const overdue: Overdue<typeof params, ClusterWorld> = {
  count: (world, values, now) => listOverdue(world, sentBefore(values, now)).length,
  worstCases: {
    unanswered: forKind(1, asFailures),
    p50: forKind(1, asLatency),
    p95: forKind(1, asLatency),
    readP95: forKind(0, asLatency),
    runP95: forKind(1, asLatency),
  },
}
