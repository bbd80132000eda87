import type { Millis } from '../../../base/units.ts'
import type { Curves, WorkSource } from '../../../contract/system/fault-response.ts'
import type { Harm } from '../../../contract/system/harm.ts'
import { exceedsNoise } from '../weak-points/recovery.ts'

/**
 * What waiting costs, relative to work that is never done. A late message or a stalled success costs up to this much, a
 * prompt failure 1, and a request that hangs until it is lost costs both.
 */
const WAITING_COST = 1 / 3

/** What a run cost one workload. Unlike lost work, it grows gradually, so a change gains nothing at a threshold. */
export interface Toll {
  /** Within a sentence: "requests to checkout". */
  readonly name: string
  readonly isQueue: boolean
  readonly total: number
  /** Work that failed or was wasted. It includes `waiting`, so postponing harm beyond the run does not hide it. */
  readonly undone: number
  /** The messages that are still stored at the end, beyond the usual number. */
  readonly waiting: number
  /** Those of `waiting` that have been failing since the incident, and will be delivered yet again. */
  readonly circulating: number
  readonly redelivered: number
  /** Stalled requests or late messages, each weighted from 0 to 1 by its wait. */
  readonly late: number
}

export const tollProbes = (workloads: readonly WorkSource[]): readonly string[] =>
  workloads.flatMap(({ key }) =>
    ['stalledWork', 'late', 'stranded', 'backlog', 'inFlight', 'retrying', 'oldestAge', 'redelivered'].map(
      (probe) => `${key}.${probe}`,
    ),
  )

/** The toll of a traffic source or call, which stores no messages. */
export const noMessages = { isQueue: false, waiting: 0, circulating: 0, redelivered: 0 } as const

/** `calm` is the time from the last fault event to the end of the run. */
export const readTolls = (
  { workloads }: Harm,
  queues: readonly string[],
  run: Curves,
  healthy: Curves,
  calm: Millis,
): readonly Toll[] =>
  workloads.map(({ key, lost, name, useful }) => {
    const final = (probe: string, curves: Curves = run): number => curves(`${key}.${probe}`).at(-1) || 0
    if (!queues.includes(key))
      return { ...noMessages, name, total: useful + lost, undone: lost, late: final('stalledWork') }
    const stored = final('backlog') + final('inFlight')
    const usual = final('backlog', healthy) + final('inFlight', healthy) - final('stranded', healthy)
    const circulating = calm > 0 && final('oldestAge') >= calm ? final('retrying') : 0
    const waiting = Math.max(circulating, final('stranded'), exceedsNoise(stored, usual) ? stored - usual : 0)
    const late = final('late')
    const undone = Math.max(0, lost - late - final('stranded')) + waiting
    // A message that keeps returning costs more than one that is dead-lettered, as a hang costs more than a failure.
    const stalled = final('stalledWork') + circulating
    const redelivered = final('redelivered')
    return {
      name,
      isQueue: true,
      total: useful + late + undone,
      undone,
      waiting,
      circulating,
      redelivered,
      late: stalled,
    }
  })

/** In units of work that is never done. */
export const costOf = ({ late, undone }: Toll): number => undone + WAITING_COST * late

export const shareOf = (toll: Toll): number => costOf(toll) / (toll.total || 1)

/**
 * One figure for a run: the mean of the cost's share of all work, and of its mean share per workload, so that a large
 * workload cannot hide a small one. A stalled rollout counts like a workload that is down.
 */
export function burdenOf(run: { readonly tolls: readonly Toll[]; readonly stalledReplicas: number }): number {
  const { stalledReplicas, tolls } = run
  const sum = (read: (toll: Toll) => number): number => tolls.reduce((total, toll) => total + read(toll), 0)
  const overall = sum(costOf) / (sum(({ total }) => total) || 1)
  return (overall + (sum(shareOf) + Math.sign(stalledReplicas)) / tolls.length) / 2
}
