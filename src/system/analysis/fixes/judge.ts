import { formatNumber } from '../../../base/units.ts'
import { HARMED_FROM } from '../../../contract/harm.ts'
import type { Edit, Remedy } from '../../../contract/remedies.ts'
import { log2 } from '../../../sim/exact.ts'
import { exceedsNoise } from '../weak-points/recovery.ts'
import { type Measured, MIN_LOSS } from './measure.ts'
import type { Fix, Outcome } from './report.ts'

/** A change helps if at most this part of the harm remains. */
const HELPS = 0.9
/** It can resolve the incident if at most this part remains, or `ENDS_OUTAGE` if the system did not recover by itself. */
const RESOLVES = 0.2
const ENDS_OUTAGE = 0.5
/** A workload that loses less than this part of its work has no incident. */
const MIN_LOSS_RATIO = 0.001
/** A request that hangs is lost, and also holds its client and a worker. This is the part that it counts in addition. */
const HANG_WEIGHT = 0.25
/** A change that avoids this many restarts helps, even if as much work is lost. */
const MIN_RESTARTS = 2

// Costs, as parts of the incident's harm that a change must save to be worth them.
/** Capacity is paid for every day, and a larger fault exhausts it again. Each doubling adds to that. */
const CAPACITY_COST = 0.35
const DOUBLING_COST = 0.05
/** For losses in every workload rather than in one: the blast radius. */
const SPREAD_COST = 0.05
/** For one retry per request: a system that survives a retry storm still has one. */
const RETRY_COST = 0.1
/** For a conflict with another setting. */
const RISK_COST = 0.1
/** For each changed setting, and for a large move. A new mechanism adds two, and following a warning saves four. */
const SETTING_COST = 0.005

/** A change that resolves the incident ranks as if it left this much less harm. Only a lot of capacity outweighs that. */
const RESOLVING_BONUS = 0.25

/** A latency counts as worse from this multiple, and this much more. */
const SLOWER = { factor: 1.5, by: 20 }

const whole = (count: number): string => formatNumber(Math.round(count))
export const hasRecovered = ({ harmedAtEnd, recoveryTime }: Outcome): boolean =>
  !harmedAtEnd && !Number.isNaN(recoveryTime)

const countAffected = ({ harm }: Measured): number =>
  harm.workloads.filter(({ lost, share }) => share >= (lost >= MIN_LOSS ? MIN_LOSS_RATIO : HARMED_FROM / 2)).length

export const isProblem = (run: Measured): boolean => run.stalledReplicas > 0 || countAffected(run) > 0

const burdenOf = ({ harm, hung, lostWork }: Measured): number =>
  harm.score * (1 + (HANG_WEIGHT * hung) / (lostWork || 1))

/** A run with a change, beside that of the unchanged system. */
export interface Comparison {
  readonly run: Measured
  readonly before: Measured
  /** The part of the incident's harm that these runs cover, if they are shorter. */
  readonly coverage?: number
}

/** A system that has recovered loses nothing in the rest of the incident. */
const scaleOf = ({ coverage = 1, run }: Comparison): number => (hasRecovered(run) ? coverage : 1)

/** The part of the harm that remains. */
export const remainingHarm = (comparison: Comparison): number =>
  (scaleOf(comparison) * burdenOf(comparison.run)) / burdenOf(comparison.before)

/** Lower is better: the remaining harm and its spread, plus the price of capacity, of retries and of the size of the change. */
export function scoreOf(
  { set }: Remedy,
  { addsMechanism, distance, followsWarning, growth, risks }: Edit,
  comparison: Comparison,
): number {
  const { before, run } = comparison
  const fixed = CAPACITY_COST * Math.max(0, ...growth.map(({ weight }) => weight))
  const declared = growth.reduce((sum, { factor, weight }) => sum + weight * log2(factor), 0)
  const doublings = Math.max(declared, log2(run.replicas / before.replicas) || 0)
  return (
    remainingHarm(comparison) +
    fixed +
    RISK_COST * Math.sign(risks.length) +
    DOUBLING_COST * doublings +
    (SPREAD_COST * Math.max(0, countAffected(run) - 1)) / Math.max(1, run.harm.workloads.length - 1) +
    RETRY_COST * Math.min(1, run.retries / (run.requests || 1)) +
    SETTING_COST * (Object.keys(set).length + distance + 2 * Number(addsMechanism) - 4 * Number(followsWarning))
  )
}

const endsRestarts = (run: Outcome, before: Outcome): boolean =>
  before.restarts >= MIN_RESTARTS && run.restarts === 0 && hasRecovered(run) && !losesMore(run, before)

/** Returns undefined if a change does not help. One that only ends hangs or restarts can help, but resolves nothing. */
export function judge(comparison: Comparison): Fix['verdict'] | undefined {
  const { before, run } = comparison
  const remaining = (scaleOf(comparison) * run.harm.score) / before.harm.score
  const endsHangs = before.hung >= before.lostWork / 2 && before.hung >= MIN_LOSS && run.hung <= RESOLVES * before.hung
  const isEnough = remaining <= (hasRecovered(before) ? RESOLVES : ENDS_OUTAGE)
  const hangsMore = run.hung > before.hung && (before.hung >= MIN_LOSS || run.hung >= MIN_LOSS)
  // A stall within a long client timeout loses no work, but no user would call the incident over.
  const stalls = run.late >= MIN_LOSS && run.late > RESOLVES * Math.max(before.lostWork, before.late)
  if (isEnough && hasRecovered(run) && run.unfinished < MIN_LOSS && !hangsMore && !stalls) return 'resolves'
  if (endsRestarts(run, before)) return 'improves'
  return remaining <= HELPS || (endsHangs && remaining <= 1 + HANG_WEIGHT) ? 'improves' : undefined
}

/** Lower is better. */
export const rankOf = (score: number, verdict: Fix['verdict'] | undefined): number =>
  score - (verdict === 'resolves' ? RESOLVING_BONUS : 0)

/** Whether clearly more work is lost than before. */
export const losesMore = (run: Outcome, before: Outcome): boolean =>
  HELPS * run.lostWork > before.lostWork && exceedsNoise(run.lostWork, before.lostWork)

/** Describes how a run is worse than that of the unchanged system, as the end of a sentence. */
export function describeHarm(run: Outcome, before: Outcome): string | undefined {
  if (losesMore(run, before))
    return run.failed > before.failed
      ? `${whole(run.failed)} requests fail instead of ${whole(before.failed)}`
      : `${whole(run.lostWork)} requests fail or hang instead of ${whole(before.lostWork)}`
  if (hasRecovered(before) && !hasRecovered(run)) return 'the system no longer recovers before the run ends'
  const isSlower = run.meanLatency > Math.max(SLOWER.factor * before.meanLatency, before.meanLatency + SLOWER.by)
  // Requests that used to fail quickly may well take longer to succeed.
  return isSlower && !losesMore(before, run) ? 'the mean latency rises by more than half' : undefined
}

/** Names the workloads that a fix rescues while others still suffer. */
export function listProtected({ before, run }: Comparison): readonly string[] {
  const harmed = before.harm.workloads.flatMap(({ lost, name }, i) =>
    lost >= MIN_LOSS ? { name, isRescued: run.harm.workloads[i]!.lost <= RESOLVES * lost } : [],
  )
  const rescued = harmed.filter(({ isRescued }) => isRescued)
  return rescued.length < harmed.length ? [...new Set(rescued.map(({ name }) => name))] : []
}

/** Names the workloads that pay for a fix in the incident itself. */
export const describeSacrifices = ({ before, run }: Comparison): readonly string[] =>
  before.harm.workloads.flatMap(({ name, useful: then }, i) => {
    const now = run.harm.workloads[i]!.useful
    return now < HELPS * then && then - now >= MIN_LOSS
      ? `In the incident, ${whole(now)} ${name} succeed in time instead of ${whole(then)}.`
      : []
  })
