// A goal can be missed only because the run ends too early. These searches find the length that decides it.

import { formatDuration, type Millis } from '../base/units.ts'
import type { Measurement } from '../contract/condition.ts'
import { describeGoal } from '../contract/goal-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { isTotal } from '../contract/probe-scope.ts'
import { countOverdue, isProbeUnfinished, readProbe, startRun } from '../experiment/condition.ts'
import { watchGoals } from '../experiment/measure-goals.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { getSweepRunScenario, type Sweep, type SweepRunResult } from '../scenario/sweep/sweep.ts'
import { MAX_RUN_DURATION } from '../scenario/valid-values.ts'
import type { Budget } from '../sim/budget.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { followRun, MIN_LOOK_AHEAD, PERIODS, planLookAhead } from './look-ahead.ts'
import type { RunRequest } from './request.ts'
import { MAX_UNFINISHED } from './run-length.ts'
import { reachWithin } from './story-replays.ts'

/** The search for a length that meets a goal on every seed gives up after this many events, which take seconds. */
const MAX_SEARCH_EVENTS = 20_000_000

/**
 * A longer run for a missed goal. Unless it is known to meet the goal, it only ends the time that the goal is about.
 */
export interface LongerRun {
  readonly until: Millis
  readonly isMet: boolean
}

/**
 * Returns a run length that decides a goal which `results` missed only by an unfinished time within its bound. That
 * time began before the runs ended, so a whole bound later it has either ended or exceeded the bound.
 */
function* findDecidingLength(
  lab: AnyLab,
  sweep: Sweep,
  goal: number,
  results: readonly SweepRunResult[],
  budget: Budget,
): Resumable<Millis | undefined> {
  const { atMost, probe } = sweep.goals[goal]!
  const misses = results.filter(({ goals }) => !goals[goal]?.passed)
  if (atMost === undefined || !misses[0] || !lab.probes[probe]?.unfinished) return undefined
  if (!misses.every(({ goals }) => goals[goal]?.unfinished)) return undefined
  const run = startRun(lab, getSweepRunScenario(sweep, misses[0].run))
  let lastFinished: Millis = 0
  run.observer = {
    sampled(time) {
      if (!isProbeUnfinished(lab, run, probe)) lastFinished = time
    },
  }
  if (!(yield* reachWithin(run, { time: sweep.until, event: Infinity }, budget))) return undefined
  // Until its event happens, a duration probe reads the elapsed time, an earlier measurement or nothing.
  const value = readProbe(lab, run, probe)
  const isElapsed = readProbe(lab, run, probe, run.now + 1) > value
  const isSpoiled = value > atMost && (isElapsed || lab.probes[probe].covers !== 'latest')
  if (isSpoiled || (!isElapsed && run.now - lastFinished > atMost + lab.sampleInterval)) return undefined
  return Math.min(MAX_RUN_DURATION, 1000 * (Math.floor((sweep.until + atMost) / 1000) + 1))
}

/** A sum that has passed its upper bound stays there, unless it restarts or counts requests that are only overdue. */
function isMissedForGood(lab: AnyLab, { atMost = Infinity, probe }: Goal, { overdue, value }: Measurement): boolean {
  const { covers, resets, waiting } = lab.probes[probe]!
  return isTotal({ covers }) && value > atMost && !overdue && !resets && !waiting
}

/**
 * Tells whether a large backlog of overdue work still grows after the last act. Each further second would examine it
 * all.
 */
function watchPileUp(lab: AnyLab, run: AnySimulation, lastAct: Millis): () => boolean {
  let latest = Infinity
  return () => {
    const before = latest
    latest = countOverdue(lab, run)
    return run.now > lastAct && latest > Math.max(before, MAX_UNFINISHED)
  }
}

/**
 * Returns a longer run that meets a missed goal on every seed. Each seed in turn confirms the length, or extends it.
 */
function* findMeetingLength(
  request: RunRequest,
  scenarios: readonly Scenario[],
  goal: Goal,
  budget: Budget,
): Resumable<Millis | undefined> {
  const trialEnd = request.shared.trial.until
  const { lastAct, presetEnd, timerEnd } = planLookAhead(request, scenarios[0]!)
  const horizon = Math.max(timerEnd, PERIODS * Math.max(trialEnd, presetEnd))
  let length = trialEnd
  let confirmed = 0
  let spent = 0
  for (let turn = 0; confirmed < scenarios.length; turn += 1) {
    const run = startRun(request.lab, scenarios[turn % scenarios.length]!)
    const measure = watchGoals(request.lab, run, [goal])
    const isMet = (): boolean => measure()[0]!.passed
    if (!(yield* reachWithin(run, { time: trialEnd, event: Infinity }, budget))) return undefined
    const events = run.number
    if (!(yield* reachWithin(run, { time: length, event: MAX_SEARCH_EVENTS - spent }, budget))) return undefined
    let isFound = isMet()
    confirmed = isFound ? confirmed + 1 : 1
    const isPilingUp = watchPileUp(request.lab, run, lastAct)
    if (!isFound)
      yield* followRun(run, { events, timerEnd: horizon, until: Math.max(horizon, MIN_LOOK_AHEAD) }, budget, () => {
        isFound = isMet()
        return isFound || isPilingUp()
      })
    if (!isFound) return undefined
    length = run.now
    spent += run.number
  }
  return length
}

/** Returns a longer run that decides or meets a goal which some of `results` missed, if there is one. */
export function* findLongerRun(
  request: RunRequest,
  { results, sweep }: { readonly sweep: Sweep; readonly results: readonly SweepRunResult[] },
  goal: number,
  budget: Budget,
): Resumable<LongerRun | undefined> {
  const { lab } = request
  const deciding = yield* findDecidingLength(lab, sweep, goal, results, budget)
  if (deciding !== undefined) return { until: deciding, isMet: false }
  const misses = results.filter(({ goals }) => !goals[goal]!.passed)
  const isFinal = misses.some(({ failed, goals }) => failed ?? isMissedForGood(lab, sweep.goals[goal]!, goals[goal]!))
  if (isFinal || !misses[0]) return undefined
  // A seed that missed the goal comes first, so that one replay ends a search without prospect.
  const scenarios = [...new Set([...misses, ...results])].map(({ run }) => getSweepRunScenario(sweep, run))
  const until = yield* findMeetingLength(request, scenarios, sweep.goals[goal]!, budget)
  return until === undefined ? undefined : { until, isMet: true }
}

/** States why a goal was missed, and the option that decides it. */
export function describeLongerRun(
  { lab, notation, shared }: RunRequest,
  goal: Goal,
  { isMet, until }: LongerRun,
): string {
  const end = formatDuration(shared.trial.until)
  const advice = `Use ${notation.options.until} ${notation.writeTime(until)}`
  return isMet
    ? `“${describeGoal(lab, goal)}” is missed after ${end}, but met after ${formatDuration(until)}. ${advice} to meet it.`
    : `“${describeGoal(lab, goal)}” counts as missed because that time was still running, within its bound, when the run ` +
        `ended after ${end}. ${advice} to decide it.`
}
