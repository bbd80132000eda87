import { formatDuration, formatTimestamp, type Millis } from '../../base/units.ts'
import { describeBounds, formatResult, formatResultRange, type Measurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import type { AnyLab, Caption } from '../../contract/lab.ts'
import type { Goal } from '../../contract/lesson.ts'
import { type AnyRun, isProbeUnfinished, isWithinGoal, readVerdictValue, startRun } from '../../experiment/condition.ts'
import { takeReadings } from '../../experiment/demonstration.ts'
import { createRunState } from '../../experiment/run-state.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { LAST_EVENT } from '../../scenario/valid-values.ts'
import { describeGuesses } from '../../scenario/warnings.ts'
import { challengeScenario, listOtherSettings } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import { fillResultText } from '../model/claim.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import { type ChallengeResult, runChallenge } from './challenge.ts'

/** Why a run missed a goal, and the time that shows it. */
interface Cause {
  readonly text: string
  readonly time: Millis
}

/** The number of captions that are compared to find the worst part of a run. */
const CAPTION_SAMPLES = 60

/** A ratio that falls by less between two samples shows no harm that the picture could display. */
const MIN_FALL = 0.0001

const severities: Readonly<Record<Caption['tone'], number>> = { idle: 0, fine: 0, suspect: 1, caution: 1, failed: 2 }

/**
 * Replays a run to its end, and finds the last time at which the goal came to harm: when a probe that missed an upper
 * bound last rose, when a ratio that missed a lower bound last fell, or when a probe was last outside bounds that it had
 * to stay within.
 */
function replay(
  lab: AnyLab,
  scenario: Scenario,
  goal: Goal,
  missed: Measurement,
  until: Millis,
): { run: AnyRun; time: Millis } {
  const run = startRun(lab, scenario)
  let decided: Millis | undefined
  const isTooHigh = missed.value > (goal.atMost ?? Infinity)
  let previous = -Infinity
  const sampled = (time: Millis): void => {
    const value = readVerdictValue(lab, run, goal, time)
    const hasWorsened = isTooHigh ? value > previous : value < previous - MIN_FALL
    const isWorse = goal.for ? !isWithinGoal(goal, value) : hasWorsened || isProbeUnfinished(lab, run, goal.probe)
    if (isWorse) decided = time
    if (!Number.isNaN(value)) previous = value
  }
  if (goal.for || isTooHigh || lab.probes[goal.probe]?.unit === 'share') run.observer = { sampled }
  run.advance({ time: until, event: Infinity })
  // The last sample precedes the end of the run.
  if (goal.for) sampled(until)
  return { run, time: decided ?? until }
}

/** Quotes a caption from the middle of the worst part of a period. In the builder, that is the diagnosis. */
function quoteCaption(lab: AnyLab, scenario: Scenario, from: Millis, until: Millis): Cause {
  const run = startRun(lab, scenario)
  const captions = Array.from({ length: CAPTION_SAMPLES }, (_, index) => {
    const time = Math.round(from + ((until - from) * (index + 1)) / CAPTION_SAMPLES)
    run.advance({ time, event: Infinity })
    return { time, ...lab.caption(createRunState(lab, run) as never) }
  })
  const severity = Math.max(...captions.map(({ tone }) => severities[tone]))
  const worst = captions.filter(({ tone }) => severities[tone] === severity)
  const { time, text } = worst[Math.floor(worst.length / 2)]!
  return { time, text: `At ${formatTimestamp(time)}: ${text.replaceAll('**', '')}` }
}

function findCause(
  lab: AnyLab,
  task: ChallengeTask,
  answer: TaskAnswer,
  scenario: Scenario,
  missed: Measurement,
): Cause {
  const { challenge } = task
  const goal = challenge.goals.find(({ probe }) => probe === missed.probe)!
  const { run, time } = replay(lab, scenario, goal, missed, challenge.until)
  const here = takeReadings(lab, run)
  // A challenge's own explanations assume that only its controls were changed.
  const text =
    listOtherSettings(task, answer).length === 0 && challenge.explain?.(goal.probe, here.params as never, here.probes)
  if (text) return { time, text: fillResultText(lab, text, { position: run.position, here }) }
  return quoteCaption(lab, scenario, goal.for ? time : 0, time)
}

/** States the value that missed a goal, and the goal's bounds. */
export function describeMiss(lab: AnyLab, goal: Goal, missed: Measurement): string {
  const label = lab.probes[goal.probe]?.label
  if (missed.unfinished || !Number.isFinite(missed.value)) return `${label}: not reached by the end of the run.`
  const bounds = goal.atMost === 0 ? 'zero' : describeBounds(lab, { ...goal, for: 0 })
  return `${label}: ${formatResult(lab, goal, missed)}, but it must be ${bounds}.`
}

/** Gives each goal's range of values over the test runs. */
export const describeResults = (
  lab: AnyLab,
  goals: readonly Goal[],
  runs: readonly ChallengeResult[],
): readonly string[] =>
  goals.map((goal, index) =>
    formatResultRange(
      lab,
      goal,
      runs.flatMap((run) => run.goals[index] ?? []),
    ),
  )

/** Judges an answer on all of a challenge's seeds. The first run that misses the first missed goal decides. */
export function checkChallenge(base: AnyLab, task: ChallengeTask, answer: TaskAnswer): TaskVerdict {
  const { challenge } = task
  const { goals, seeds, until } = challenge
  const results = seeds.map((seed) => runChallenge(base, challenge, answer, seed))
  const met = goals.map((_, index) => results.every((result) => result.goals[index]?.passed))
  const index = met.indexOf(false)
  const misses = results.filter((result) => !(result.goals[index] ?? result).passed)
  const [deciding] = misses
  const scenario = challengeScenario(base, challenge, answer, deciding?.seed)
  const lab = labOf(base, scenario.params)
  const run = { scenario, position: { time: until, event: LAST_EVENT } }
  const measured = describeResults(lab, goals, results)
  if (!deciding) {
    const guesses = describeGuesses(lab, scenario.params)
    const text = `Your settings met every goal in all ${seeds.length} test runs.${guesses ? ` ${guesses}` : ''}`
    return { passed: true, text, met, measured, run }
  }
  if (deciding.broken !== undefined)
    return { passed: false, text: describeViolatedInvariant(deciding.broken), met, run }
  const missed = deciding.goals[index]!
  const { text, time } = findCause(lab, task, answer, scenario, missed)
  const count = `${misses.length} of ${seeds.length} test runs missed this goal, including the one shown.`
  const isEarly = time < until && !goals[index]?.for
  const judged = isEarly ? ` Goals are judged at ${formatDuration(until)}.` : ''
  return {
    passed: false,
    text,
    met,
    measured,
    evidence: `${describeMiss(lab, goals[index]!, missed)} ${count}${judged}`,
    run: { scenario, position: { time, event: LAST_EVENT }, end: until },
  }
}
