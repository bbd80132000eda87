import { formatDuration, formatQuantity, formatTimestamp, type Millis } from '../base/units.ts'
import { describeGoal, serializeCondition } from '../contract/condition.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { isSystem } from '../contract/system/lab.ts'
import { type AnyRun, isWithinGoal, readProbe, startRun, watchGoals } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { SettlingMonitor } from '../experiment/settling.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Budget } from '../sim/budget.ts'
import { findFullLength } from './early-end.ts'
import type { RunRequest } from './request.ts'
import { extendUntilSettled } from './run-length.ts'
import { limitReplay, reachWithin } from './story-replays.ts'
import type { GoalGap } from './types.ts'

// What a passed goal did not cover. Each gap is a miss that a replay showed, so a goal that covers its run has none.

/** Follows a momentary probe, and keeps the sample that is farthest outside the goal's bounds. */
function watchWorst(lab: AnyLab, run: AnyRun, goal: Goal) {
  const { atLeast = -Infinity, atMost = Infinity, probe } = goal
  // A goal with a duration states its own scope.
  const applies = lab.probes[probe]!.covers === 'now' && goal.for === undefined
  let since: Millis | undefined
  let worst = { at: 0, value: NaN, excess: 0 }
  return {
    sample(at: Millis): void {
      const value = applies ? readProbe(lab, run, probe, at) : NaN
      // A level that is still rising to its lower bound has not missed it.
      if (value >= atLeast) since ??= at
      const excess = Math.max(value - atMost, atLeast - value)
      if (since !== undefined && excess > worst.excess) worst = { at, value, excess }
    },
    findGap(): GoalGap | undefined {
      if (since === undefined || worst.excess === 0) return undefined
      const use = lab.probes[probe]!.wholeRun ?? serializeCondition({ ...goal, for: run.now - since })
      return { kind: 'earlier', at: worst.at, value: worst.value, use }
    },
  }
}

function findOmitted(lab: AnyLab, run: AnyRun, goal: Goal): GoalGap | undefined {
  const { combined, omits } = lab.probes[goal.probe]!
  if (omits === undefined) return undefined
  const value = readProbe(lab, run, omits)
  if (!(value > 0)) return undefined
  // A count cannot be added to a ratio, so a ratio reports whatever it omits.
  const isRatio = lab.probes[goal.probe]!.unit === 'share'
  if (!isRatio && isWithinGoal(goal, readProbe(lab, run, goal.probe) + value)) return undefined
  return { kind: 'omitted', at: run.now, value, omits, use: combined ?? omits }
}

/** Follows a run to its outcome, or for as many events as a replay may have. Returns false if it was stopped. */
function* reachOutcome(run: AnyRun, times: Iterable<Millis>, budget: Budget): Resumable<boolean> {
  const event = limitReplay(run.number)
  for (const time of times) if (!(yield* reachWithin(run, { time, event }, budget))) break
  // The advice names a whole second, so the goal is measured there.
  return yield* reachWithin(run, { time: 1000 * Math.ceil(run.now / 1000), event: Infinity }, budget)
}

/** Replays one seed of the trial, goes on to `printedEnd` and to its outcome, and returns the gaps of each goal. */
export function* findGoalGaps(
  request: RunRequest,
  scenario: Scenario,
  goals: readonly Goal[],
  printedEnd: Millis,
  budget: Budget,
): Resumable<readonly (readonly GoalGap[])[]> {
  const { lab, shared } = request
  const run = startRun(lab, scenario)
  const measure = watchGoals(lab, run, goals)
  const tracker = run.observer
  const watches = goals.map((goal) => watchWorst(lab, run, goal))
  const monitor = isSystem(lab) ? new SettlingMonitor(lab, scenario.acts, run) : undefined
  run.observer = {
    sampled(time) {
      tracker?.sampled?.(time)
      monitor?.sample(time)
      for (const watch of watches) watch.sample(time)
    },
  }
  const reach = (time: Millis) => reachWithin(run, { time, event: Infinity }, budget)
  if (!(yield* reach(shared.trial.until))) return []

  const hasOwnGoal = ({ omits, use }: GoalGap): boolean => goals.some(({ probe }) => [use, omits].includes(probe))
  const gaps = goals.map((goal, i) =>
    [watches[i]!.findGap() ?? [], findOmitted(lab, run, goal) ?? []].flat().filter((gap) => !hasOwnGoal(gap)),
  )
  function addLaterMisses(): void {
    for (const [i, { passed, unfinished, value }] of measure().entries())
      if (!passed && gaps[i]!.every(({ kind }) => kind !== 'later'))
        gaps[i]!.unshift({ kind: 'later', at: run.now, value: unfinished || !Number.isFinite(value) ? null : value })
  }
  if (printedEnd > run.now && (yield* reach(printedEnd))) addLaterMisses()
  const isOpen = monitor ? monitor.findUnsettled() !== undefined : findFullLength(request) > run.now
  const times = monitor ? extendUntilSettled(lab, scenario, run, monitor) : [findFullLength(request)]
  if (isOpen && (yield* reachOutcome(run, times, budget))) addLaterMisses()
  return gaps
}

/** States a gap, and the option or probe that closes it. */
export function describeGoalGap({ lab, notation, shared }: RunRequest, goal: Goal, gap: GoalGap): string {
  const { at, kind, omits, use = '', value } = gap
  const passed = `“${describeGoal(lab, goal)}” passed`
  const amount = value === null ? 'no result' : formatQuantity(value, lab.probes[omits ?? goal.probe]!.unit)
  const advice = Object.hasOwn(lab.probes, use) ? `Add a goal on ${use} (${lab.probes[use]!.label})` : `Use ${use}`
  if (kind === 'later')
    return (
      `${passed} after ${formatDuration(shared.trial.until)}, but is missed after ${formatDuration(at)}, with ${amount}. ` +
      `Use ${notation.options.until} ${notation.writeTime(at)}.`
    )
  if (kind === 'earlier')
    return `${passed}, but ${goal.probe} covers only the end of the run. It was ${amount} at ${formatTimestamp(at)}. ${advice}.`
  return `${passed}, but ${goal.probe} leaves out ${amount}, which ${omits} counts. ${advice}.`
}
