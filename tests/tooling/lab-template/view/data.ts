import type { Millis } from '../../../../src/base/units.ts'
import type { View } from '../../../../src/contract/lab.ts'
import { readFlows } from '../../../../src/kits/activity-log.ts'
import { ADMITTED, type BulkheadWorld, REJECTED } from '../model/world.ts'
import type { BulkheadParams, params } from '../params.ts'

/** Runs in the worker, and returns what `View.tsx` draws. */
export function readSystem(
  { activity, inFlight, rejected }: BulkheadWorld,
  { limit, rate }: BulkheadParams,
  now: Millis,
) {
  const flow = readFlows(activity, now)
  return { now, limit, rate, inFlight, rejected, admissions: flow(ADMITTED), rejections: flow(REJECTED) }
}

export const views: readonly View<typeof params, BulkheadWorld>[] = [
  { key: 'system', tab: 'System', read: readSystem, first: true },
]
