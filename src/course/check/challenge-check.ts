import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Challenge } from '../../contract/challenge.ts'
import type { Measurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import type { AnyLab, Caption } from '../../contract/lab.ts'
import type { Goal } from '../../contract/preset.ts'
import { startRun } from '../../experiment/condition.ts'
import { createRunState } from '../../experiment/run-state.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { challengeScenario, listOtherSettings, pickChangedFacts } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import { fillResultText } from '../model/claim.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import { type ChallengeResult, listFurtherRuns, runChallenge } from './challenge.ts'
import { takeReadings } from './demonstration.ts'
import { checkGoals, describeMiss, type Explanation, endOf, type TestOutcome } from './goal-check.ts'
import { findHarm } from './harm.ts'

/** The number of captions that are compared to find the worst part of a run. */
const CAPTION_SAMPLES = 60

const severities: Readonly<Record<Caption['tone'], number>> = { idle: 0, fine: 0, suspect: 1, caution: 1, failed: 2 }

/** Quotes a caption from the middle of the worst part of a period. In the builder, that is the diagnosis. */
function quoteCaption(lab: AnyLab, scenario: Scenario, from: Millis, until: Millis): Explanation {
  const run = startRun(lab, scenario)
  const captions = Array.from({ length: CAPTION_SAMPLES }, (_, index) => {
    const time = Math.round(from + ((until - from) * (index + 1)) / CAPTION_SAMPLES)
    run.advance({ time, event: Infinity })
    return { time, ...lab.caption(createRunState(lab, run) as never) }
  })
  const severity = Math.max(...captions.map(({ tone }) => severities[tone]))
  const worst = captions.filter(({ tone }) => severities[tone] === severity)
  const { time, text } = worst[Math.floor(worst.length / 2)]!
  return { position: endOf(time), text: `At ${formatTimestamp(time)}: ${text.replaceAll('**', '')}` }
}

/** A run that was stopped has no final values, so the cause is its caption. */
function explainRunaway(base: AnyLab, scenario: Scenario, stoppedAt: Millis) {
  const { position, text } = quoteCaption(labOf(base, scenario.params), scenario, 0, stoppedAt)
  const cause = `These settings multiply the load so much that the check stopped at ${formatTimestamp(stoppedAt)}. ${text}`
  return { cause, run: { scenario, position } }
}

function* tryFurtherRun(
  base: AnyLab,
  task: ChallengeTask,
  test: Challenge<never> & { readonly miss: string },
  answer: TaskAnswer,
): Generator<TestOutcome> {
  const { goals, miss, seeds, until } = test
  for (const seed of seeds) {
    const { broken, goals: values, passed, scenario, stoppedAt } = runChallenge(base, test, answer, seed)
    const showAt = (time: Millis) => ({ scenario, position: endOf(time), end: until })
    if (passed) yield {}
    else if (stoppedAt !== undefined) yield explainRunaway(base, scenario, stoppedAt)
    else if (broken !== undefined) yield { cause: describeViolatedInvariant(broken), run: showAt(until) }
    else {
      const lab = labOf(base, scenario.params)
      const index = values.findIndex((value) => !value.passed)
      const goal = goals[index]!
      const missed = values[index]!
      const reference = challengeScenario(base, test, task.reference, seed)
      const { run, time } = findHarm({ lab, scenario, goal, missed, until, reference })
      yield {
        cause: fillResultText(lab, miss, { position: run.position, here: takeReadings(lab, run) }),
        evidence: `${describeMiss(lab, goal, missed)} That run is shown.`,
        run: showAt(time),
      }
    }
  }
}

/** Judges an answer on all of a challenge's seeds, and then in its further runs. */
export function checkChallenge(base: AnyLab, task: ChallengeTask, answer: TaskAnswer): TaskVerdict {
  const { goals, seeds, until } = task.challenge
  const results: ChallengeResult[] = []
  for (const seed of seeds) {
    const result = runChallenge(base, task.challenge, answer, seed)
    if (result.stoppedAt !== undefined) {
      const { cause, run } = explainRunaway(base, result.scenario, result.stoppedAt)
      return { passed: false, text: cause, run }
    }
    results.push(result)
  }
  const lab = labOf(base, results[0]!.scenario.params)
  const explain = (goal: Goal, index: number, missed: Measurement): Explanation => {
    const { scenario, seed } = results[index]!
    const reference = challengeScenario(base, task.challenge, task.reference, seed)
    const { from, run, time } = findHarm({ lab, scenario, goal, missed, until, reference })
    const here = takeReadings(lab, run)
    // A challenge's own explanations assume that only its controls were changed.
    const hasOnlyControls = listOtherSettings(task, answer).length === 0
    const text = hasOnlyControls && task.challenge.explain?.(goal.probe, here.params as never, here.probes)
    if (!text) return quoteCaption(lab, scenario, from, time)
    return { position: endOf(time), text: fillResultText(lab, text, { position: run.position, here }) }
  }
  const further = listFurtherRuns(task).map((test) => tryFurtherRun(base, task, test, answer))
  const verdict = checkGoals(lab, { subject: 'settings', goals, until, results, further, explain })
  const unused = Object.keys(pickChangedFacts(base, task, answer)).map(
    (name) => ` “${lab.params[name]?.label ?? name}” is part of the problem, so your value was not used.`,
  )
  return { ...verdict, text: verdict.text + unused.join('') }
}
