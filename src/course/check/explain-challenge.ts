import { formatTimestamp, type Millis } from '../../base/units.ts'
import { isCalm, selectCaption } from '../../contract/caption.ts'
import type { Measurement } from '../../contract/condition.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import { describeBounds, formatResult } from '../../contract/goal-text.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { Goal } from '../../contract/preset.ts'
import { startRun } from '../../experiment/condition.ts'
import { createRunState } from '../../experiment/run-state.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { listOtherSettings } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import { endTimeOf } from '../model/check.ts'
import { fillResultText, findMiss } from '../model/claim.ts'
import { type Attempt, buildCheckScenario, type Explanation, endOf, type Failure } from './attempt.ts'
import { findHarm } from './harm.ts'
import { measureRun } from './pause-point.ts'
import type { CheckResult } from './run.ts'

/** The number of captions that are read in a period. */
const CAPTION_SAMPLES = 60

/**
 * Quotes the caption at the end of a period or, if that is calm, the latest that is not. In the builder, it is the
 * diagnosis.
 */
function quoteCaption(lab: AnyLab, scenario: Scenario, from: Millis, until: Millis): Explanation {
  const run = startRun(lab, scenario)
  const captions = Array.from({ length: CAPTION_SAMPLES }, (_, index) => {
    const time = Math.round(from + ((until - from) * (index + 1)) / CAPTION_SAMPLES)
    run.advance({ time, event: Infinity })
    return { time, ...selectCaption(lab, createRunState(lab, run)) }
  })
  const { time, text } = captions.findLast((caption) => !isCalm(caption)) ?? captions.at(-1)!
  return { position: endOf(time), text: `At ${formatTimestamp(time)}: ${text.replaceAll('**', '')}` }
}

/** States the value that missed a goal, and the goal's bounds. */
export function describeMiss(lab: AnyLab, goal: Goal, missed: Measurement): string {
  const label = lab.probes[goal.probe]?.label
  if (missed.unfinished || !Number.isFinite(missed.value)) return `${label}: not reached by the end of the run.`
  const bounds = goal.atMost === 0 ? 'zero' : describeBounds(lab, { ...goal, for: 0 })
  return `${label}: ${formatResult(lab, goal, missed)}, but it must be ${bounds}.`
}

function locateMiss(attempt: Attempt<ChallengeTask>, { check, goals, lab, scenario }: CheckResult, index: number) {
  const reference = buildCheckScenario({ ...attempt, answer: attempt.task.reference }, check, scenario.seed)
  const goal = check.goals![index]!
  return findHarm({ lab, scenario, goal, missed: goals[index]!, until: endTimeOf(check), reference })
}

/** Explains a run of a challenge that was stopped, violated an invariant or missed a further check. */
export function explainSettings(attempt: Attempt<ChallengeTask>, result: CheckResult): Failure {
  const { broken, check, goals, isRunaway, lab, run, scenario } = result
  if (isRunaway) {
    // A run that was stopped has no final values, so the cause is its caption.
    const { position, text } = quoteCaption(lab, scenario, 0, run.now)
    const stopped = `These settings multiply the load so much that the check stopped at ${formatTimestamp(run.now)}.`
    return { text: `${stopped} ${text}`, run: { scenario, position } }
  }
  const end = endTimeOf(check)
  if (broken !== undefined)
    return { text: describeViolatedInvariant(broken), run: { scenario, position: endOf(end), end } }
  const index = goals.findIndex(({ passed }) => !passed)
  const measured = measureRun(lab, run)
  return {
    text: fillResultText(lab, findMiss(check.misses!, measured)!.text, measured),
    evidence: `${describeMiss(lab, check.goals![index]!, goals[index]!)} That run is shown.`,
    run: { scenario, position: endOf(locateMiss(attempt, result, index).time), end },
  }
}

/** Explains one missed goal of a challenge. */
export function explainSettingsGoal(attempt: Attempt<ChallengeTask>, result: CheckResult, goal: Goal): Explanation {
  const { answer, task } = attempt
  const { lab, run, scenario } = result
  const { from, time } = locateMiss(attempt, result, task.challenge.goals.indexOf(goal))
  const measured = measureRun(lab, run)
  // A challenge's own explanations assume that only its controls were changed.
  const hasOnlyControls = listOtherSettings(task, answer).length === 0
  const text = hasOnlyControls && task.challenge.explain?.(goal.probe, run.params, measured.here.probes)
  return text
    ? { position: endOf(time), text: fillResultText(lab, text, measured) }
    : quoteCaption(lab, scenario, from, time)
}
