import type { Millis } from '../../base/units.ts'
import type { CheckOutcome } from '../canary-analysis/judge.ts'

/** Check schedule and limits, as for a metric of an Argo Rollouts AnalysisRun. */
export interface AnalysisConfig {
  readonly interval: Millis
  /** Time until the first check, if longer than the interval. */
  readonly initialDelay: Millis
  /** How a check with no data or too few samples counts. For `error`, the caller reports a query error instead. */
  readonly noData: 'pass' | 'inconclusive' | 'fail' | 'error'
  /** Total number of failed checks allowed. Flagger's `threshold` is this plus one. */
  readonly failureLimit: number
  /** Whether a check with no verdict or too few samples is inconclusive. Otherwise it passes. */
  readonly pauseUnclear: boolean
  readonly inconclusiveLimit: number
  /** Number of checks after which the analysis succeeds. 0 runs it until the release ends. */
  readonly checkCount: number
}

/** State of an analysis run. Plain data, mutated in place. */
export interface Analysis {
  phase: 'running' | 'successful' | 'failed' | 'inconclusive' | 'error'
  readonly startedAt: Millis
  /** Time of the last check, or the start time before the first check. */
  lastCheckAt: Millis
  /** Completed checks, excluding query errors. */
  count: number
  failed: number
  inconclusive: number
  /** Consecutive query errors. */
  errors: number
}

/** Argo's default `consecutiveErrorLimit`, and its retry interval after a query error. */
export const ERROR_LIMIT = 4
const ERROR_RETRY: Millis = 10_000

export const createAnalysis = (now: Millis): Analysis => ({
  phase: 'running',
  startedAt: now,
  lastCheckAt: now,
  count: 0,
  failed: 0,
  inconclusive: 0,
  errors: 0,
})

/** When the next check is due. */
export const nextCheckTime = (
  { errors, lastCheckAt, startedAt }: Analysis,
  { initialDelay, interval }: AnalysisConfig,
): Millis => Math.max(startedAt + initialDelay, lastCheckAt + (errors > 0 ? ERROR_RETRY : interval))

/** Whether the query returned no result. A minimum sample size is a filter in the query, so it has the same effect. */
export const isMissingData = (outcome: CheckOutcome): boolean => outcome === 'empty' || outcome === 'few'

/** Whether Argo counts a check towards the failure limit. */
export const isArgoFailure = (outcome: CheckOutcome, { noData }: AnalysisConfig): boolean =>
  outcome === 'bad' || outcome === 'slow' || (noData === 'fail' && isMissingData(outcome))

const isInconclusive = (outcome: CheckOutcome, { noData, pauseUnclear }: AnalysisConfig): boolean =>
  (pauseUnclear && (outcome === 'unclear' || outcome === 'few')) ||
  (noData === 'inconclusive' && isMissingData(outcome))

/**
 * Records a check. As in Argo's `assessMetricStatus`, limits must be strictly exceeded and take precedence over the
 * count.
 */
export function recordCheck(analysis: Analysis, config: AnalysisConfig, outcome: CheckOutcome, now: Millis): void {
  analysis.lastCheckAt = now
  analysis.errors = outcome === 'error' ? analysis.errors + 1 : 0
  if (outcome !== 'error') analysis.count += 1
  if (isArgoFailure(outcome, config)) analysis.failed += 1
  else if (isInconclusive(outcome, config)) analysis.inconclusive += 1
  if (analysis.errors > ERROR_LIMIT) analysis.phase = 'error'
  else if (analysis.inconclusive > config.inconclusiveLimit) analysis.phase = 'inconclusive'
  else if (analysis.failed > config.failureLimit) analysis.phase = 'failed'
  else if (config.checkCount > 0 && analysis.count >= config.checkCount) analysis.phase = 'successful'
}
