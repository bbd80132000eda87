import { formatNumber } from '../../../base/units.ts'
import { HARMED_FROM } from '../../../contract/system/harm.ts'
import type { Edit, Remedy } from '../../../contract/system/remedies.ts'
import { log2 } from '../../../sim/exact.ts'
import { exceedsNoise } from '../weak-points/recovery.ts'
import { type Measured, MIN_LOSS } from './measure.ts'
import type { Fix, Outcome } from './report.ts'

/** A change helps if at most this fraction of the harm remains. */
const HELPS = 0.9
/**
 * To resolve an incident, a change may leave at most this fraction of the harm. The limit is `ENDS_OUTAGE` if the
 * unchanged system does not recover.
 */
const RESOLVES = 0.2
const ENDS_OUTAGE = 0.5
/** A workload that loses less than this fraction of its work counts as unaffected. */
const MIN_LOSS_RATIO = 0.001
/** The extra weight of a hung request over a failed one, because a hung request also blocks its client and a worker. */
const HANG_WEIGHT = 0.25
/** A change that avoids this many restarts helps, even if as much work is lost. */
const MIN_RESTARTS = 2

// The following costs are score penalties. Each is the fraction of the harm that a change must prevent to offset it.
/**
 * The penalty for adding capacity, which is an ongoing expense and which a larger fault can still exhaust. Each
 * doubling of capacity adds `DOUBLING_COST`.
 */
const CAPACITY_COST = 0.35
const DOUBLING_COST = 0.05
/**
 * The penalty for the blast radius. It applies in full if every workload loses work, and not at all if only one does.
 */
const SPREAD_COST = 0.05
/** The penalty for retry load. It applies in full at one retry per request, even if the system survives that load. */
const RETRY_COST = 0.1
/** The penalty for a change that conflicts with another setting. */
const RISK_COST = 0.1
/**
 * The penalty for each changed setting, and for a large change of a value. Adding a mechanism costs twice this amount,
 * and a change that follows a warning's advice is credited four times this amount.
 */
const SETTING_COST = 0.005

/** A change that resolves the incident ranks as if it left this much less harm. Only a lot of capacity outweighs that. */
const RESOLVING_BONUS = 0.25

/** The mean latency has regressed if it grows both by more than `factor` times and by more than `by` milliseconds. */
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
  /** The fraction of the incident's lost work that falls within these runs, if they end before the incident does. */
  readonly coverage?: number
}

/** Scales the harm ratio of a shortened run to the whole incident, assuming no more losses once it has recovered. */
const scaleOf = ({ coverage = 1, run }: Comparison): number => (hasRecovered(run) ? coverage : 1)

/** The harm with the change, as a fraction of the harm without it. */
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
  // Very slow requests that succeed within a long client timeout are not lost work, but still rule out `resolves`.
  const stalls = run.late >= MIN_LOSS && run.late > RESOLVES * Math.max(before.lostWork, before.late)
  if (isEnough && hasRecovered(run) && run.unfinished < MIN_LOSS && !hangsMore && !stalls) return 'resolves'
  if (endsRestarts(run, before)) return 'improves'
  return remaining <= HELPS || (endsHangs && remaining <= 1 + HANG_WEIGHT) ? 'improves' : undefined
}

/** Returns a candidate's sort key: its score, minus a bonus if it resolves the incident. Lower is better. */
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
  // Higher latency is not a regression if less work is lost, because successes can take longer than fast failures.
  return isSlower && !losesMore(before, run) ? 'the mean latency rises by more than half' : undefined
}

/**
 * Names the workloads whose losses a fix mostly prevents. The list is empty if that applies to all harmed workloads.
 */
export function listProtected({ before, run }: Comparison): readonly string[] {
  const harmed = before.harm.workloads.flatMap(({ lost, name }, i) =>
    lost >= MIN_LOSS ? { name, isRescued: run.harm.workloads[i]!.lost <= RESOLVES * lost } : [],
  )
  const rescued = harmed.filter(({ isRescued }) => isRescued)
  return rescued.length < harmed.length ? [...new Set(rescued.map(({ name }) => name))] : []
}

/** Describes the workloads that complete less useful work during the incident with the fix than without it. */
export const describeSacrifices = ({ before, run }: Comparison): readonly string[] =>
  before.harm.workloads.flatMap(({ name, useful: then }, i) => {
    const now = run.harm.workloads[i]!.useful
    return now < HELPS * then && then - now >= MIN_LOSS
      ? `In the incident, ${whole(now)} ${name} succeed in time instead of ${whole(then)}.`
      : []
  })
