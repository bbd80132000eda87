import { formatCount, formatDuration } from '../../base/units.ts'
import type { Check } from '../../contract/check.ts'
import { formatResultRange } from '../../contract/goal-text.ts'
import { describeGuesses } from '../../scenario/warnings.ts'
import { endTimeOf, type Requirement } from '../model/check.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import { type Attempt, buildCheckScenario, endOf, type Failure } from './attempt.ts'
import { describeMiss, explainSettings, explainSettingsGoal } from './explain-challenge.ts'
import { explainCode } from './explain-code.ts'
import { explainDesign, explainDesignGoal } from './explain-design.ts'
import { explainMiss } from './explain-miss.ts'
import { type CheckResult, runCheck } from './run.ts'

/** Runs a check on one seed after another. */
function* runSeeds(attempt: Attempt, check: Check): Generator<CheckResult> {
  for (const seed of check.seeds ?? [undefined])
    yield runCheck(attempt.lab, check, buildCheckScenario(attempt, check, seed))
}

function explainFailure({ lab, task, answer }: Attempt, result: CheckResult): Failure {
  if (task.kind === 'code' || result.run.halted) return explainCode(result)
  if (task.kind === 'diagram') return explainDesign(result)
  if (task.kind === 'challenge') return explainSettings({ lab, task, answer }, result)
  const { run, scenario } = result
  const atEnd = { scenario, position: endOf(run.now) }
  return explainMiss(result, run.now) ?? { text: 'This run misses the requirement.', run: atEnd }
}

/** Runs the checks of one requirement after another. */
function* runRequirements(attempt: Attempt, requirements: readonly Requirement[]) {
  for (const [index, { checks }] of requirements.entries())
    for (const check of checks) for (const result of runSeeds(attempt, check)) yield { index, result }
}

/** Whether a run failed only by an invariant, in which case a later rule may name the call that is at fault. */
const isUnexplained = ({ check, reportedFailure, run }: CheckResult): boolean =>
  check.createJudge !== undefined && reportedFailure === undefined && !run.halted

/** Returns the index of the requirement that a judge names. A run can meet the subject of another one than its own. */
function findNamedRule({ reportedFailure }: CheckResult, requirements: readonly Requirement[]): number | undefined {
  const rule = typeof reportedFailure?.what === 'object' ? reportedFailure.what.rule : undefined
  const index = requirements.findIndex(({ key }) => key === rule)
  return index < 0 ? undefined : index
}

/** Judges requirements up to the first that fails. A pass shows the first run of `showsOnPass`. */
export function checkRequirements(
  attempt: Attempt,
  requirements: readonly Requirement[],
): TaskVerdict & { runs: number } {
  const featured = requirements.findIndex(({ key }) => key === attempt.task.showsOnPass)
  let runs = 0
  let failure: { readonly index: number; readonly result: CheckResult } | undefined
  let shown: Pick<TaskVerdict, 'run' | 'shown'> = {}
  for (const { index, result } of runRequirements(attempt, requirements)) {
    if (result.passed) {
      if (!shown.run || (index === featured && shown.shown !== featured))
        shown = { run: { scenario: result.scenario, position: endOf(endTimeOf(result.check)) }, shown: index }
      runs += 1
      continue
    }
    const found = { index: findNamedRule(result, requirements) ?? index, result }
    // The requirements before the failed one count as met, so they must all have run.
    if (isUnexplained(result) || found.index > index) failure ??= found
    else {
      failure = found
      break
    }
  }
  if (failure)
    return {
      ...explainFailure(attempt, failure.result),
      passed: false,
      failed: failure.index,
      shown: failure.index,
      runs,
    }
  return {
    passed: true,
    text: `Your answer met every requirement in ${formatCount(runs, 'test runs')}.`,
    ...shown,
    runs,
  }
}

/** Explains the deciding goal with the first run that missed it. */
function explainGoals(
  { lab: base, task, answer }: Attempt,
  results: readonly CheckResult[],
  misses: readonly number[],
) {
  // A design meets other faults in each run, so its most frequent miss says the most.
  const index = task.kind === 'diagram' ? misses.indexOf(Math.max(...misses)) : misses.findIndex((count) => count > 0)
  const result = results.find(({ goals }) => !goals[index]!.passed)!
  const { check, lab, scenario } = result
  const goal = check.goals![index]!
  const end = endTimeOf(check)
  const { text, position, statesValue } =
    task.kind === 'challenge'
      ? explainSettingsGoal({ lab: base, task, answer }, result, goal)
      : explainDesignGoal(result, goal)
  const miss = describeMiss(lab, goal, result.goals[index]!)
  const count = `${misses[index]} of ${results.length} test runs missed this goal, including the one shown.`
  const judged = position.time < end && !goal.for ? ` Goals are judged at ${formatDuration(end)}.` : ''
  const evidence = `${text && !statesValue ? `${miss} ` : ''}${count}${judged}`
  return { text: text ?? miss, explained: index, evidence, run: { scenario, position, end } }
}

/** Returns each goal's range of values over the runs of a check. */
const formatRanges = (check: Check, results: readonly CheckResult[]): readonly string[] =>
  check.goals!.map((goal, index) =>
    formatResultRange(
      results[0]!.lab,
      goal,
      results.map(({ goals }) => goals[index]!),
    ),
  )

/** Returns each goal's range of values for an answer, without judging it. */
export const measureGoals = (attempt: Attempt, check: Check): readonly string[] =>
  formatRanges(check, [...runSeeds(attempt, check)])

/** Judges each goal of a challenge or a design challenge on all seeds, and then its further requirements. */
export function checkGoals(attempt: Attempt, check: Check): TaskVerdict {
  const results: CheckResult[] = []
  for (const result of runSeeds(attempt, check)) {
    if (result.isRunaway || result.run.halted || result.broken !== undefined)
      return { ...explainFailure(attempt, result), passed: false }
    results.push(result)
  }
  const misses = check.goals!.map((_, index) => results.filter(({ goals }) => !goals[index]!.passed).length)
  const met = misses.map((count) => count === 0)
  const measured = formatRanges(check, results)
  if (met.includes(false)) return { ...explainGoals(attempt, results, misses), passed: false, met, measured }
  const further = attempt.task.requirements.filter(({ checks }) => checks.length > 0)
  const { failed = further.length, runs, shown: _, ...verdict } = checkRequirements(attempt, further)
  met.push(...further.slice(0, failed + 1).map((_, index) => index < failed))
  if (!verdict.passed) return { ...verdict, met, measured }
  const { lab, scenario } = results[0]!
  const guesses = describeGuesses(lab, scenario.params)
  const subject = attempt.task.kind === 'diagram' ? 'design' : 'settings'
  const text = `Your ${subject} met every goal in all ${results.length + runs} test runs.${guesses ? ` ${guesses}` : ''}`
  return { passed: true, text, met, measured, run: { scenario, position: endOf(endTimeOf(check)) } }
}
