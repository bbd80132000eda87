import { rowsOf } from '../../base/linked-list.ts'
import type { Overdue } from '../../contract/overdue.ts'
import { asFailures, asLatency, overdueAge } from '../../kits/overdue.ts'
import type { HerdWorld } from './model/world.ts'
import type { params } from './params.ts'

/** Reads that hang under a long timeout. */
export const overdue: Overdue<typeof params, HerdWorld> = {
  count: ({ readers, waiting }, { recomputeTime }, now) =>
    rowsOf(waiting, 0).filter((row) => readers.since[row]! < now - overdueAge(recomputeTime)).length,
  worstCases: {
    failed: asFailures,
    p999: asLatency,
    slowest: asLatency,
    p50: asLatency,
    p95: asLatency,
    p99: asLatency,
  },
}
