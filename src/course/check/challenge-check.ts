import { formatTimestamp, type Millis } from '../../base/units.ts'
import type { Challenge } from '../../contract/challenge.ts'
import type { Measurement } from '../../contract/condition.ts'
import { labOf } from '../../contract/derive.ts'
import { describeViolatedInvariant } from '../../contract/design/design-slot.ts'
import type { AnyLab, Caption } from '../../contract/lab.ts'
import type { Goal } from '../../contract/lesson.ts'
import { type AnyRun, isProbeUnfinished, isWithinGoal, readVerdictValue, startRun } from '../../experiment/condition.ts'
import { takeReadings } from '../../experiment/demonstration.ts'
import { createRunState } from '../../experiment/run-state.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import { listOtherSettings, pickChangedFacts } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import { fillResultText } from '../model/claim.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import { listFurtherRuns, runChallenge } from './challenge.ts'
import { checkGoals, describeMiss, type Explanation, endOf, type TestOutcome } from './goal-check.ts'

/** The number of captions that are compared to find the worst part of a run. */
const CAPTION_SAMPLES = 60

/** A ratio that falls by less between two samples shows no harm that the picture could display. */
const MIN_FALL = 0.0001

/** Harm of at least this share of the worst counts as equally bad, so that a plateau is shown at its end. */
const NEAR_WORST = 0.95

/** In this first share of a run, an average jumps with every event. */
const WARM_UP = 0.03

const severities: Readonly<Record<Caption['tone'], number>> = { idle: 0, fine: 0, suspect: 1, caution: 1, failed: 2 }

/**
 * Replays a run to its end, and finds the time at which the goal came to most harm: when a total or a ratio worsened fastest,
 * when a duration last rose, or when a probe was last outside bounds that it had to stay within.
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
  const unit = lab.probes[goal.probe]?.unit
  let previous = isTooHigh ? 0 : -Infinity
  let worst = 0
  const sampled = (time: Millis): void => {
    const value = readVerdictValue(lab, run, goal, time)
    const hasWorsened = isTooHigh ? value > previous : value < previous - MIN_FALL
    // The longer a ratio has been measured, the less the same harm moves it.
    const harm =
      time < WARM_UP * until ? 0 : Math.abs(value - previous) * (unit === 'share' || unit === '/s' ? time : 1)
    if (hasWorsened) worst = Math.max(worst, harm)
    const isAtWorst = hasWorsened && (unit === 'ms' || harm >= NEAR_WORST * worst)
    const isWorse = goal.for ? !isWithinGoal(goal, value) : isAtWorst || isProbeUnfinished(lab, run, goal.probe)
    if (isWorse) decided = time
    if (!Number.isNaN(value)) previous = value
  }
  if (goal.for || isTooHigh || unit === 'share') run.observer = { sampled }
  run.advance({ time: until, event: Infinity })
  // The last sample precedes the end of the run.
  if (goal.for) sampled(until)
  return { run, time: decided ?? until }
}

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

function* tryFurtherRun(
  base: AnyLab,
  test: Challenge<never>,
  miss: string,
  answer: TaskAnswer,
): Generator<TestOutcome> {
  const { goals, seeds, until } = test
  for (const seed of seeds) {
    const { broken, goals: values, passed, scenario } = runChallenge(base, test, answer, seed)
    const showAt = (time: Millis) => ({ scenario, position: endOf(time), end: until })
    if (passed) yield {}
    else if (broken !== undefined) yield { cause: describeViolatedInvariant(broken), run: showAt(until) }
    else {
      const lab = labOf(base, scenario.params)
      const index = values.findIndex((value) => !value.passed)
      const { run, time } = replay(lab, scenario, goals[index]!, values[index]!, until)
      yield {
        cause: fillResultText(lab, miss, { position: run.position, here: takeReadings(lab, run) }),
        evidence: `${describeMiss(lab, goals[index]!, values[index]!)} That run is shown.`,
        run: showAt(time),
      }
    }
  }
}

/** Judges an answer on all of a challenge's seeds, and then in its further runs. */
export function checkChallenge(base: AnyLab, task: ChallengeTask, answer: TaskAnswer): TaskVerdict {
  const { goals, seeds, until } = task.challenge
  const results = seeds.map((seed) => runChallenge(base, task.challenge, answer, seed))
  const lab = labOf(base, results[0]!.scenario.params)
  const explain = (goal: Goal, index: number, missed: Measurement): Explanation => {
    const { scenario } = results[index]!
    const { run, time } = replay(lab, scenario, goal, missed, until)
    const here = takeReadings(lab, run)
    // A challenge's own explanations assume that only its controls were changed.
    const hasOnlyControls = listOtherSettings(task, answer).length === 0
    const text = hasOnlyControls && task.challenge.explain?.(goal.probe, here.params as never, here.probes)
    if (!text) return quoteCaption(lab, scenario, goal.for ? time : 0, time)
    return { position: endOf(time), text: fillResultText(lab, text, { position: run.position, here }) }
  }
  const further = listFurtherRuns(task).map((test) => tryFurtherRun(base, test, test.miss, answer))
  const verdict = checkGoals(lab, { subject: 'settings', goals, until, results, further, explain })
  const unused = Object.keys(pickChangedFacts(base, task, answer)).map(
    (name) => ` “${lab.params[name]?.label ?? name}” is part of the problem, so your value was not used.`,
  )
  return { ...verdict, text: verdict.text + unused.join('') }
}
