import { formatDuration, type Millis } from '../../base/units.ts'
import { describeBounds, formatResult, formatResultRange, type Measurement } from '../../contract/condition.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Goal } from '../../contract/preset.ts'
import { LAST_EVENT } from '../../scenario/valid-values.ts'
import { describeGuesses } from '../../scenario/warnings.ts'
import type { Position } from '../../sim/model.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import type { ChallengeResult } from './challenge.ts'

/** Why a run missed a goal, and the moment that shows it. */
export interface Explanation {
  readonly text: string | undefined
  readonly position: Position
  /** Whether `text` already has the value that missed the goal. */
  readonly statesValue?: boolean
}

/** The outcome of one test run. `cause` is set if it failed. A script that passed has no run worth showing. */
export interface TestOutcome {
  readonly run?: NonNullable<TaskVerdict['run']>
  readonly cause?: string
  /** The value that missed a goal, unless `cause` has it. */
  readonly evidence?: string
}

/** The test runs of an answer to a challenge or a design challenge. */
interface GoalTest {
  readonly subject: 'settings' | 'design'
  readonly goals: readonly Goal[]
  readonly until: Millis
  readonly results: readonly ChallengeResult[]
  /** The trials of each further requirement. They run only once the goals are met, up to the first that fails. */
  readonly further: readonly Iterable<TestOutcome>[]
  readonly explain: (goal: Goal, runIndex: number, missed: Measurement) => Explanation
}

/** The position after every event at a time. */
export const endOf = (time: Millis): Position => ({ time, event: LAST_EVENT })

/** States the value that missed a goal, and the goal's bounds. */
export function describeMiss(lab: AnyLab, goal: Goal, missed: Measurement): string {
  const label = lab.probes[goal.probe]?.label
  if (missed.unfinished || !Number.isFinite(missed.value)) return `${label}: not reached by the end of the run.`
  const bounds = goal.atMost === 0 ? 'zero' : describeBounds(lab, { ...goal, for: 0 })
  return `${label}: ${formatResult(lab, goal, missed)}, but it must be ${bounds}.`
}

/** Judges each goal on all test runs. A violated invariant decides, or else the first run that misses the deciding goal. */
export function checkGoals(lab: AnyLab, { subject, goals, until, results, further, explain }: GoalTest): TaskVerdict {
  for (const { broken, cause, failsAt = until, scenario } of results) {
    const run = { scenario, position: endOf(failsAt), end: until }
    if (broken !== undefined) return { passed: false, text: cause ?? describeViolatedInvariant(broken), run }
  }
  const values = goals.map((_, index) => results.map((result) => result.goals[index]!))
  const misses = values.map((all) => all.filter(({ passed }) => !passed).length)
  const met = misses.map((count) => count === 0)
  const measured = goals.map((goal, index) => formatResultRange(lab, goal, values[index]!))
  if (!met.includes(false)) {
    let runCount = results.length
    for (const trials of further) {
      for (const { cause, ...shown } of trials) {
        if (cause !== undefined) return { passed: false, text: cause, met: [...met, false], measured, ...shown }
        runCount += 1
      }
      met.push(true)
    }
    const { scenario } = results[0]!
    const guesses = describeGuesses(lab, scenario.params)
    const text = `Your ${subject} met every goal in all ${runCount} test runs.${guesses ? ` ${guesses}` : ''}`
    return { passed: true, text, met, measured, run: { scenario, position: endOf(until) } }
  }
  // A design meets other faults in each run, so its most frequent miss says the most.
  const index = subject === 'design' ? misses.indexOf(Math.max(...misses)) : met.indexOf(false)
  const goal = goals[index]!
  const first = values[index]!.findIndex(({ passed }) => !passed)
  const missed = values[index]![first]!
  const { text, position, statesValue } = explain(goal, first, missed)
  const miss = describeMiss(lab, goal, missed)
  const count = `${misses[index]} of ${results.length} test runs missed this goal, including the one shown.`
  const judged = position.time < until && !goal.for ? ` Goals are judged at ${formatDuration(until)}.` : ''
  const evidence = `${text && !statesValue ? `${miss} ` : ''}${count}${judged}`
  const run = { scenario: results[first]!.scenario, position, end: until }
  return { passed: false, text: text ?? miss, met, explained: index, measured, evidence, run }
}
