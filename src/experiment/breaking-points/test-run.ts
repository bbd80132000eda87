// Runs one simulation of a breaking-point search, and judges whether the system passed or failed.
import type { Millis } from '../../base/units.ts'
import type { Outcome, TestRun } from '../../contract/breaking-point.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Condition } from '../../contract/preset.ts'
import type { Work } from '../../scenario/boundary.ts'
import type { PlannedTestRun } from '../../scenario/breaking-points/test-run-plan.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { startRun } from '../condition.ts'
import { conditionChecker } from '../run-to-condition.ts'

/** A simulation yields to its caller after this many events and metric samples, or sooner if its time slice ends. */
const STEPS_PER_SLICE = 20_000
/**
 * The most times that one simulation checks whether it has passed or failed. A short one checks at each metric sample.
 */
const MAX_CHECKS = 3000

export interface PlayedTestRun {
  readonly outcome: Outcome
  /** The simulated time at which the run passed, failed, or first showed a lesser harm. */
  readonly time: Millis
}

/**
 * How many more simulation events and metric samples a search may process. Unlike a time limit, this count gives the
 * same result on every machine.
 */
export interface Allowance {
  steps: number
  /** Whether the caller's time slice has ended. This affects only when the search yields, never its result. */
  readonly expired?: () => boolean
}

/**
 * Thrown when a simulation gives no outcome, for example because it takes too long, so the tested value is unjudged.
 */
export class UnfinishedTestRunError extends Error {}

/**
 * Advances a simulation towards `time`, and returns false if the time slice ended first. Throws if that uses up the
 * search's work budget, or the simulation stops early.
 */
function advance(run: AnySimulation, time: Millis, allowance: Allowance): boolean {
  const last = run.number + allowance.steps
  const budget = { events: allowance.steps, expired: () => allowance.expired?.() === true }
  const outcome = run.advance({ time, event: Infinity }, budget)
  allowance.steps = last - run.number
  if (outcome === 'behind' && allowance.steps > 0) return false
  allowance.steps -= 1
  if (run.halted)
    throw new UnfinishedTestRunError('A test run stopped before its end, so this breaking point is unknown.')
  if (run.excess !== undefined || allowance.steps <= 0)
    throw new UnfinishedTestRunError(
      'The test runs take too long with these settings, so this breaking point is unknown.',
    )
  return true
}

/**
 * Judges a simulation that ended with no condition met: it fails if it awaited a success, and otherwise passes. Throws
 * if it declares both a success and a failure condition.
 */
function judgeAbsence({ failure, failureText, success }: TestRun): Outcome {
  if (failure && success)
    throw new UnfinishedTestRunError(
      `A test run ended before it showed whether ${failureText}, so this breaking point is unknown.`,
    )
  return success ? 'broke' : 'held'
}

/**
 * Runs a simulation until it passes, fails or reaches its end. Throws `UnfinishedTestRunError` if it has no outcome.
 */
export function* playTestRun(lab: AnyLab, testRun: PlannedTestRun, allowance: Allowance): Work<PlayedTestRun> {
  const run = startRun(lab, testRun.scenario)
  const watch = (condition?: Condition) => (condition ? conditionChecker(lab, run, condition) : () => false)
  const hasSucceeded = watch(testRun.success)
  const harms = (testRun.harm ?? []).map(watch)
  const failures = (testRun.failure ?? []).map(watch)
  const step = lab.sampleInterval * Math.ceil(testRun.until / lab.sampleInterval / MAX_CHECKS)
  let harmedAt: Millis | undefined
  while (run.now < testRun.until) {
    const slice = Math.floor(allowance.steps / STEPS_PER_SLICE)
    const time = Math.min(run.now + step, testRun.until)
    while (!advance(run, time, allowance)) yield
    if (failures.some((hasFailed) => hasFailed())) return { outcome: 'broke', time: run.now }
    if (hasSucceeded()) return { outcome: 'held', time: run.now }
    if (harmedAt === undefined && harms.some((isHarmed) => isHarmed())) harmedAt = run.now
    if (Math.floor(allowance.steps / STEPS_PER_SLICE) < slice || allowance.expired?.()) yield
  }
  return harmedAt === undefined
    ? { outcome: judgeAbsence(testRun), time: run.now }
    : { outcome: 'unclear', time: harmedAt }
}
