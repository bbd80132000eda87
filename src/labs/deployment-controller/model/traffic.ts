import type { Millis } from '../../../base/units.ts'
import {
  type CanarySample,
  type CheckResult,
  evaluateCanary,
  meanTime,
  poolSamples,
} from '../../../engines/canary-analysis/judge.ts'
import { isArgoFailure, isMissingData } from '../../../engines/rollout/analysis.ts'
import { isFlaggerFailure } from '../../../engines/rollout/flagger.ts'
import { isReleasing } from '../../../engines/rollout/rollout.ts'
import { countStaleEndpoints } from '../../../engines/rollout/termination.ts'
import { binomial as exactBinomial } from '../../../kits/binomial.ts'
import { meanRate } from '../../../kits/load.ts'
import { poisson } from '../../../kits/poisson.ts'
import * as exact from '../../../sim/exact.ts'
import type { Random } from '../../../sim/random.ts'
import { partRegistry } from '../diagrams/parts.ts'
import type { ReleaseParams } from '../params/index.ts'
import { trackOutcome } from './tracking.ts'
import {
  type AnalysisCheckRecord,
  getReplicaSet,
  getTrafficShare,
  type ReleaseContext,
  type ReleaseWorld,
  TICK_INTERVAL,
  trueErrorRate,
  type Version,
  type VersionStats,
} from './world.ts'

/** Covers the timeline view. More is retained if the checks need it. */
const MIN_RETAINED_SECONDS = 720
const RETAINED_CHECKS = 72
/** Mean response time of version 1. The standard deviation is half of the mean. */
const RESPONSE_TIME: Millis = 100

/** An exact sample takes time in proportion to its trials, so larger ones use the normal approximation. */
const MAX_EXACT_TRIALS = 150_000

function binomial(trials: number, probability: number, random: Random): number {
  const variance = trials * probability * (1 - probability)
  if (trials <= MAX_EXACT_TRIALS || !(variance >= 1000)) return exactBinomial(trials, probability, random)
  return Math.round(random.normal(trials * probability, Math.sqrt(variance)))
}

/** How far back a check can read: its window, or everything since the previous check or the release. */
const retainedSeconds = ({ initialDelay, interval, metricsLate, scrapeInterval, window }: ReleaseParams): number =>
  Math.max(
    MIN_RETAINED_SECONDS,
    (Math.max(window, interval, initialDelay) + metricsLate + scrapeInterval) / TICK_INTERVAL,
  )

/** Serves the requests of the second that has just ended. */
export function serveRequests(world: ReleaseWorld, ctx: ReleaseContext): void {
  const { now, params, random } = ctx
  const offered = poisson(meanRate(params, now - TICK_INTERVAL, now), random.load) + world.manualRequests
  // The requests of one second are interchangeable, so the tracked one takes a random position among them.
  if (world.manualRequests > 0) world.tracking.id = random.tracking.below(offered)
  world.manualRequests = 0
  const share = getTrafficShare(world, 2)
  const toNew = binomial(offered, share, random.answers)
  const old = serveVersion(world, 1, offered - toNew, ctx)
  const updated = serveVersion(world, 2, toNew, ctx)
  world.calls.offered += offered
  world.seconds.push({ 1: old, 2: updated, at: now, share, hurt: world.calls.hurt })
  while (world.seconds.length > retainedSeconds(params)) world.seconds.shift()
}

/**
 * Serves one version's requests. A user counts as affected by a rejection, or by an error that version 1 would not
 * have returned. Test traffic affects no users.
 */
function serveVersion(
  world: ReleaseWorld,
  version: Version,
  offered: number,
  { now, params, random }: ReleaseContext,
): VersionStats {
  const { calls, rollout } = world
  const { fleet, ready, restarts } = world.pods[version]
  const errors = trueErrorRate(world, params, version, now)
  const excess = Math.max(0, errors - params.oldErrors)
  // Each endpoint gets an equal part of the rate. Pods absorb random bursts and reject only the fraction of
  // the mean rate that exceeds their capacity.
  const rate = meanRate(params, now - TICK_INTERVAL, now) * getTrafficShare(world, version)
  const { dead, serving } = countStaleEndpoints(world.staleEndpoints[version], now)
  const badGateway = dead > 0 ? binomial(offered, dead / (ready + serving + dead), random.answers) : 0
  const arrived = offered - badGateway
  const capacity = (ready + serving + dead) * params.capacity
  const served = arrived - binomial(arrived, 1 - capacity / rate, random.answers)
  const failed = binomial(served, errors, random.answers)
  if (served < arrived) Object.assign(world.failures[version], { rejectedAt: now, demand: rate, capacity })
  calls[version === 1 ? 'good1' : 'good2'] += served - failed
  calls.failed += failed
  calls.refused += offered - served
  calls.badGateway += badGateway
  calls.hurt += offered - served + binomial(failed, excess / errors, random.answers)
  calls.expectedHurt += offered - served + served * excess
  if (world.tracking.id !== undefined)
    trackOutcome(world, version, { badGateway, rejected: arrived - served, failed, succeeded: served - failed }, now)
  const previews = params.strategy === 'blueGreen' && isReleasing(rollout) && rollout.weight === 0
  const tests = previews && version === rollout.canary.version && ready > 0 ? params.testCalls : 0
  const rejections = params.countsRejections ? offered - served : 0
  const total = served + tests + rejections
  const mean = RESPONSE_TIME * (version === 2 ? params.slowdown : 1)
  const failedTests = binomial(tests, errors, random.answers)
  if (failed + failedTests > 0) Object.assign(world.failures[version], { erredAt: now, errorRate: errors })
  return {
    total,
    failed: failed + rejections + failedTests,
    time: total && total * random.answers.lognormal(mean, 0.5 / Math.sqrt(total)),
    pods: fleet.desired,
    available: getReplicaSet(world, version).available,
    crashes: fleet.crashed + restarts,
  }
}

/** Returns the per-second samples whose end time is in (`from`, `until`]. */
function samples({ rollout, seconds }: ReleaseWorld, from: Millis, until: Millis): readonly CanarySample[] {
  const indexAfter = (time: Millis): number =>
    Math.max(0, Math.floor((time - (seconds[0]?.at ?? 0)) / TICK_INTERVAL) + 1)
  return seconds
    .slice(indexAfter(from), indexAfter(until))
    .map((second) => ({ stable: second[rollout.stable.version], canary: second[rollout.canary.version] }))
}

/** Returns the increases between consecutive scrapes in (`from`, `until`]. As in PromQL, one scrape yields nothing. */
function scrapedSamples(world: ReleaseWorld, from: Millis, until: Millis, interval: Millis): readonly CanarySample[] {
  if (interval === 0) return samples(world, from, until)
  const increases: CanarySample[] = []
  for (let end = until; end - interval > from; end -= interval)
    increases.push(poolSamples(samples(world, end - interval, end)))
  return increases.reverse()
}

function query(world: ReleaseWorld, { now, params, random }: ReleaseContext): CheckResult {
  if (random.faults.bernoulli(params.missing)) return { ...poolSamples([]), outcome: 'error' }
  const latest = now - params.metricsLate
  const until = params.scrapeInterval > 0 ? latest - (latest % params.scrapeInterval) : latest
  const from = Math.max(world.rollout.analysis.startedAt, latest - params.window)
  const window = scrapedSamples(world, from, until, params.scrapeInterval)
  const fresh = samples(world, world.readUntil, until)
  world.readUntil = Math.max(world.readUntil, until)
  const result = evaluateCanary(world.judge, params, { window, fresh }, exact)
  const isError = params.strategy !== 'flagger' && params.noData === 'error' && isMissingData(result.outcome)
  return isError ? { ...result, outcome: 'error' } : result
}

/** Runs a check and adds it to the history. */
export function runAnalysisCheck(world: ReleaseWorld, ctx: ReleaseContext): AnalysisCheckRecord {
  const { checks, config, totals } = world
  const finding = query(world, ctx)
  const { outcome } = finding
  const isFailure = config.strategy === 'flagger' ? isFlaggerFailure(outcome) : isArgoFailure(outcome, config)
  totals[isFailure ? 'bad' : outcome === 'good' ? 'good' : 'unclear'] += 1
  const number = totals.good + totals.bad + totals.unclear
  const check = { ...finding, number, at: ctx.now, event: ctx.number, isFailure }
  world.checks = [
    ...checks.filter((retained) => retained.isFailure || retained.number > number - RETAINED_CHECKS),
    check,
  ]
  return check
}

/** Records a check's path through the judge flowchart. */
export function traceCheck({ config, rollout }: ReleaseWorld, check: AnalysisCheckRecord, ctx: ReleaseContext): void {
  const { canary, isFailure, number, outcome } = check
  const { errors, failed, phase } = rollout.analysis
  const parts = partRegistry.parts.judge
  const record = (part: number) => ctx.recordPart(part, number, canary.failed, canary.total, meanTime(canary) || 0)
  const noData = isMissingData(outcome)
  if (outcome !== 'error') record(parts.asks)
  if (outcome !== 'error' && !noData) record(parts.enough)
  record(parts[outcome])
  if (noData) record(isFailure ? parts.blames : parts.ignores)
  const rejected = failed > config.failureLimit || phase === 'error'
  if (isFailure || outcome === 'error')
    ctx.recordPart(rejected ? parts.rejects : parts.tolerates, number, failed, errors)
}
