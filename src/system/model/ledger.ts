import type { Millis } from '../../base/units.ts'
import type { Work } from '../../contract/harm.ts'
import type { Plan } from './plan.ts'

/** The work of one workload. Its own totals, like `lastSecond` and `latest`, are updated once per second. */
export interface Ledger extends Work {
  /** Of the requests that have ended, at any moment. A queue keeps its own counts. */
  readonly ended: Work
  readonly lastSecond: Work
  /** The latest outcomes. See `MEMORY` in `harm.ts`. */
  readonly latest: Work
  latestAt: Millis
  /** Losses that follow each other closely: their number, the usual successes between two, and those since the last. */
  readonly series: { losses: number; spacing: number; since: number }
}

const noWork = (): Work => ({ useful: 0, lost: 0 })

/** Creates a ledger for each traffic source, and then for each queue. */
export const createLedgers = ({ queues, spec }: Plan): readonly Ledger[] =>
  [...spec.traffic, ...queues].map(() => ({
    ...noWork(),
    ended: noWork(),
    lastSecond: noWork(),
    latest: noWork(),
    latestAt: 0,
    series: { losses: 0, spacing: 0, since: 0 },
  }))
