import type { Millis } from '../../base/units.ts'
import type { Check, CheckFailure, CodeCall, Expectation, RuleViolation } from '../../contract/check.ts'
import type { Measurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import { isSystem } from '../../contract/system/lab.ts'
import { isWithinGoal, readProbe, startRun } from '../../experiment/condition.ts'
import { explainExceededLimitSync, ResourceLimitError } from '../../experiment/limit-diagnosis.ts'
import { watchGoals } from '../../experiment/measure-goals.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { Position } from '../../sim/model.ts'
import type { AnySimulation } from '../../sim/simulation.ts'
import { claimHolds } from '../model/claim.ts'
import { measureRun } from './pause-point.ts'

/** Retries at several layers can keep a check busy for hours. This is over four times the events of any reference. */
const MAX_SYSTEM_EVENTS = 500_000

/** An expectation that a run did not meet. */
export interface MissedExpectation {
  readonly expectation: Expectation
  readonly value: number
  /** The probe's value at the start of the period, if its increase is measured. */
  readonly base: number
  /** The latest time without a miss. */
  readonly after: Millis
}

/** A judge's first failure, and the event at which it was reported. */
interface FirstFailure<What = RuleViolation | string> {
  readonly what: What
  readonly position: Position
}

/** The result of one run of a check. */
export interface CheckResult {
  readonly check: Check
  readonly scenario: Scenario
  /** The lab with the answer installed. */
  readonly lab: AnyLab
  /** It has ended, or stopped where it failed. */
  readonly run: AnySimulation
  readonly passed: boolean
  readonly goals: readonly Measurement[]
  /** The label of an invariant that a design violated. */
  readonly broken: string | undefined
  readonly missed: MissedExpectation | undefined
  readonly reportedFailure: FirstFailure | undefined
  /** Every call into the learner's class, if the check has a judge. */
  readonly calls: readonly CodeCall[]
  /** Whether a system's run was stopped at `MAX_SYSTEM_EVENTS`. */
  readonly isRunaway: boolean
}

/** Returns the label of the first invariant that is violated at the current position. */
export const findViolatedInvariant = (lab: AnyLab, { world, params, now }: AnySimulation): string | undefined =>
  labOf(lab, params).invariants.find(({ holds }) => holds(world, params, now) === false)?.label

/** Shows every event of a run to a check's judge, and stops the run once the first failure has its text. */
function watchCalls(run: AnySimulation, { createJudge }: Check) {
  const judge = createJudge?.()
  const calls: CodeCall[] = []
  let first: FirstFailure<CheckFailure> | undefined
  const ask = (isEnd: boolean): void => {
    // biome-ignore lint/plugin: A check's judge is declared for the world of the lab that it checks.
    const what = judge?.({ world: run.world as never, params: run.params, now: run.now, calls, isEnd })
    // After an error, the decisions are not the code's. Only a call that broke a rule earlier can be the cause.
    const counts = !run.halted || (typeof what === 'object' && what.call !== calls.at(-1))
    if (what !== undefined && counts) first ??= { what, position: run.position }
  }
  const observer: AnySimulation['observer'] = {
    onNote(note) {
      // The sandbox passes only plain data.
      if (note.kind === 'call') calls.push({ ...note, ...run.position } as CodeCall)
    },
    handled() {
      ask(false)
      if (first && typeof first.what !== 'function') run.stop()
    },
  }
  if (judge) run.observer = { ...run.observer, ...observer }
  return {
    calls,
    hasObjected: (): boolean => first !== undefined,
    conclude(): FirstFailure | undefined {
      ask(true)
      return first && { ...first, what: typeof first.what === 'function' ? first.what() : first.what }
    },
  }
}

/** Advances a run through an expectation's period, up to the first value that misses it. */
function findMiss(
  lab: AnyLab,
  expectation: Expectation,
  run: AnySimulation,
  advance: (time: Millis) => void,
): MissedExpectation | undefined {
  const { from, measures, probe, until } = expectation
  advance(from)
  const isCount = measures === 'increase'
  const base = isCount ? readProbe(lab, run, probe) : 0
  const step = isCount ? until - from : lab.sampleInterval
  for (let time = isCount ? until : from; time <= until; time += step) {
    advance(time)
    const value = readProbe(lab, run, probe) - base
    if (!isWithinGoal(expectation, value)) return { expectation, value, base, after: Math.max(from, time - step) }
  }
  return undefined
}

/** Runs one scenario of a check. Throws if the run exceeds a resource limit. */
export function runCheck(base: AnyLab, check: Check, scenario: Scenario): CheckResult {
  const lab = labOf(base, scenario.params)
  const run = startRun(base, scenario)
  const measureGoals = watchGoals(lab, run, check.goals ?? [])
  const { calls, conclude, hasObjected } = watchCalls(run, check)
  const event = isSystem(base) ? MAX_SYSTEM_EVENTS : Infinity
  const advance = (time: Millis): void => {
    run.advance({ time, event })
    if (run.excess !== undefined && !run.halted && !hasObjected())
      throw new ResourceLimitError(explainExceededLimitSync(base, scenario, run, run.excess))
  }
  // Settings may break an invariant on purpose, which is what a challenge's goals measure.
  const findBroken = () => (designOf(scenario.params) === '' ? undefined : findViolatedInvariant(lab, run))
  let missed: MissedExpectation | undefined
  for (const expectation of check.expects ?? []) {
    missed = findMiss(lab, expectation, run, advance)
    if (missed || findBroken() !== undefined) break
  }
  if (check.until !== undefined && !missed) advance(check.until)
  const found = { goals: measureGoals(), reportedFailure: conclude(), broken: findBroken(), missed }
  const isRunaway = run.number >= event
  const passed =
    !(isRunaway || run.halted || found.reportedFailure || found.broken || missed) &&
    found.goals.every((goal) => goal.passed) &&
    (check.claims ?? []).every((claim) => claimHolds(claim, measureRun(lab, run)))
  return { ...found, check, scenario, lab, run, calls, isRunaway, passed }
}
