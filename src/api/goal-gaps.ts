import { sum } from '../base/math.ts'
import { formatDuration, formatQuantity, formatTimestamp, type Millis } from '../base/units.ts'
import { serializeCondition } from '../contract/condition.ts'
import { describeGoal } from '../contract/goal-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal } from '../contract/preset.ts'
import { isOfPresent } from '../contract/probe-scope.ts'
import { isSystem } from '../contract/system/lab.ts'
import type { LabTools } from '../contract/tools.ts'
import { GoalTracker, isWithinGoal, readProbe, startRun } from '../experiment/condition.ts'
import { watchEarlierMiss } from '../experiment/earlier-misses.ts'
import { readVerdictValue, watchGoals } from '../experiment/measure-goals.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { SettlingMonitor } from '../experiment/settling.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Budget } from '../sim/budget.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { watchLaterMiss } from './later-misses.ts'
import { followRun, MIN_LOOK_AHEAD, MIN_LOOK_AHEAD_CALLS, PERIODS, planLookAhead } from './look-ahead.ts'
import type { RunRequest } from './request.ts'
import { extendUntilSettled } from './run-length.ts'
import { limitReplay, reachWithin } from './story-replays.ts'
import type { GoalGap } from './types.ts'

// What a passed goal did not cover. Gaps come from a replay, so a goal that covers its run has none.

/** The time since a recovery is measured on the trial's seeds until they have had this many events. */
const RECOVERY_EVENTS = 1_000_000

/** A trial with fewer calls says little about how calls fare. */
const MIN_TRIAL_CALLS = 10

function findOmitted(lab: AnyLab, run: AnySimulation, goal: Goal): GoalGap | undefined {
  const { combined, omits, percentile, unit } = lab.probes[goal.probe]!
  if (omits === undefined) return undefined
  const value = readProbe(lab, run, omits)
  // A percentile tolerates omissions that fit above its rank. A ratio reports all, because no count can be added to it.
  const matters = percentile
    ? goal.atMost !== undefined && value > (1 - percentile.rank) * (value + readProbe(lab, run, percentile.of))
    : unit === 'share' || !isWithinGoal(goal, readProbe(lab, run, goal.probe) + value)
  return value > 0 && matters ? { kind: 'omitted', at: run.now, value, omits, use: combined ?? omits } : undefined
}

/**
 * Returns the goal with a duration. After an injected fault, which the goal must not forbid, that is the time since the
 * slowest seed recovered. Otherwise it is the time since the goal was first met.
 */
function* suggestDuration(
  { lab, shared: { trial } }: RunRequest,
  scenarios: readonly Scenario[],
  goal: Goal,
  missedAt: Millis,
  budget: Budget,
): Resumable<string | undefined> {
  const followsAct = scenarios[0]!.acts.some(({ at }) => at <= missedAt)
  let events = 0
  let latest: Millis = 0
  let firstMet: Millis | undefined
  for (const scenario of scenarios) {
    const run = startRun(lab, scenario)
    const tracker = new GoalTracker(goal)
    run.observer = {
      sampled(time) {
        if (tracker.sample(time, readVerdictValue(lab, run, goal, time))) firstMet ??= time
      },
    }
    if (!(yield* reachWithin(run, { time: trial.until, event: Infinity }, budget))) return undefined
    latest = Math.max(latest, tracker.since ?? trial.until)
    events += run.number
    if (!followsAct || events > RECOVERY_EVENTS) break
  }
  const sinceRecovery = followsAct ? 1000 * Math.floor((trial.until - latest) / 1000) : 0
  return serializeCondition({ ...goal, for: sinceRecovery || trial.until - (firstMet ?? 0) })
}

/** A bound on usage is a budget for the trial's length, and a sum that has reached its lower bound stays there. */
function canBeMissedLater(lab: AnyLab, { atMost, probe }: Goal): boolean {
  const { covers, resets } = lab.probes[probe]!
  return covers !== 'usage' && (covers !== 'total' || atMost !== undefined || resets === true)
}

/** Follows a run to its outcome, or for as many events as a replay may have. Returns false if it was stopped. */
function* reachOutcome(run: AnySimulation, times: Iterable<Millis>, budget: Budget): Resumable<boolean> {
  const event = limitReplay(run.number)
  for (const time of times) if (!(yield* reachWithin(run, { time, event }, budget))) break
  // The advice names a whole second, so the goal is measured there.
  return yield* reachWithin(run, { time: 1000 * Math.ceil(run.now / 1000), event: Infinity }, budget)
}

/**
 * Finds what each goal's measurement overlooks, such as a miss that comes after the measured period. It replays the
 * first measured seed, and continues to `shownEnd` (the end of the run that the user sees) and to the scenario's
 * outcome.
 */
export function* findGoalGaps(
  request: RunRequest,
  scenarios: readonly Scenario[],
  goals: readonly Goal[],
  shownEnd: Millis,
  { callProbes, utilization }: LabTools,
  budget: Budget,
): Resumable<readonly (readonly GoalGap[])[]> {
  const { lab, shared } = request
  const scenario = scenarios[0]!
  const run = startRun(lab, scenario)
  const measure = watchGoals(lab, run, goals)
  const tracker = run.observer
  const watches = goals.map((goal) => watchEarlierMiss(lab, run, goal))
  const monitor = isSystem(lab) ? new SettlingMonitor(lab, scenario.acts, run) : undefined
  run.observer = {
    sampled(time) {
      tracker?.sampled?.(time)
      monitor?.sample(time)
      for (const watch of watches) watch?.sample(time)
    },
  }
  const reach = (time: Millis) => reachWithin(run, { time, event: Infinity }, budget)
  if (!(yield* reach(shared.trial.until))) return []

  const countCalls = (): number => (callProbes ? sum(callProbes.map((key) => readProbe(lab, run, key))) : Infinity)
  const calls = countCalls()
  const fewCalls: GoalGap | undefined =
    calls < MIN_TRIAL_CALLS ? { kind: 'fewCalls', at: run.now, value: calls } : undefined
  const hasOwnGoal = ({ omits, use }: GoalGap): boolean => goals.some(({ probe }) => [use, omits].includes(probe))
  const gaps: GoalGap[][] = []
  for (const [i, goal] of goals.entries()) {
    const { covers, wholeRun } = lab.probes[goal.probe]!
    const earlier = measure()[i]!.passed ? watches[i]?.findGap() : undefined
    const needsDuration = earlier && isOfPresent({ covers }) && !wholeRun
    const use = needsDuration ? yield* suggestDuration(request, scenarios, goal, earlier.at, budget) : wholeRun
    const found = [
      earlier && { ...earlier, ...(use && { use }) },
      findOmitted(lab, run, goal),
      canBeMissedLater(lab, goal) ? fewCalls : undefined,
    ]
    gaps.push(found.flatMap((gap) => (gap && !hasOwnGoal(gap) ? gap : [])))
  }

  const { lastAct, presetEnd, timer, timerEnd } = planLookAhead(request, scenario)
  const horizon = Math.max(timerEnd, PERIODS * Math.max(run.now, shownEnd, presetEnd))
  const isNear = (): boolean => run.now <= horizon || countCalls() < MIN_LOOK_AHEAD_CALLS
  const open = new Map(goals.map((goal, i) => [i, watchLaterMiss(lab, run, goal, isNear)]))
  function addLaterMisses(indices: readonly number[] = [...open.keys()]): void {
    for (const i of indices) {
      const { passed, unfinished, value } = measure()[i]!
      if (passed) continue
      const later: GoalGap = { kind: 'later', at: run.now, value: unfinished || !Number.isFinite(value) ? null : value }
      gaps[i] = [later, ...gaps[i]!.filter((gap) => gap !== fewCalls)]
      open.delete(i)
    }
  }
  if (shownEnd > run.now && (yield* reach(shownEnd))) addLaterMisses()
  for (const [i, goal] of goals.entries()) if (!canBeMissedLater(lab, goal)) open.delete(i)
  if (open.size === 0) return gaps

  const events = run.number
  const isUnsettled = monitor ? monitor.findUnsettled() !== undefined : presetEnd > run.now
  const times = monitor ? extendUntilSettled(lab, scenario, run, monitor) : [presetEnd]
  if (isUnsettled && (yield* reachOutcome(run, times, budget))) addLaterMisses()
  if (monitor || open.size === 0) return gaps

  run.observer = undefined
  const until = Math.max(horizon, MIN_LOOK_AHEAD)
  yield* followRun(run, { events, timerEnd, until }, budget, () => {
    addLaterMisses([...open].flatMap(([i, isMissed]) => (isMissed() ? i : [])))
    return open.size === 0
  })
  if (timer && run.now < lastAct + timer.value)
    for (const i of open.keys())
      gaps[i]!.push({ kind: 'unreached', at: run.now, value: timer.value, setting: timer.name })
  const load = utilization?.(run.params) ?? 0
  // An infinite load means no capacity. That needs no warning, because requests soon become overdue and count as
  // failed.
  if (load > 1 && load < Infinity)
    for (const i of open.keys()) gaps[i]!.push({ kind: 'overloaded', at: run.now, value: load })
  return gaps
}

/** States a gap, and the option or probe that closes it. */
export function describeGoalGap({ lab, notation, shared }: RunRequest, goal: Goal, gap: GoalGap): string {
  const { at, kind, omits, setting, use, value } = gap
  const passed = `“${describeGoal(lab, goal)}” passed`
  const { until } = notation.options
  if (kind === 'unreached')
    return (
      `${passed}, but ${setting} is ${formatDuration(value!)}, ` +
      `and the run was followed only for ${formatDuration(at)}. Use ${until} for a longer run.`
    )
  if (kind === 'overloaded')
    return (
      `${passed}, but the load exceeds the capacity by at least ${formatQuantity(value! - 1, 'share')}, ` +
      `and the run was followed only for ${formatDuration(at)}. Use ${until} for a longer run.`
    )
  if (kind === 'fewCalls')
    return (
      `${passed}, but the run of ${formatDuration(at)} counted only ${formatQuantity(value ?? 0, 'calls')}. ` +
      `Use ${until} for a longer run.`
    )
  const amount = value === null ? 'no result' : formatQuantity(value, lab.probes[omits ?? goal.probe]!.unit)
  const advice =
    use === undefined
      ? `Use ${until} ${notation.writeTime(at)}`
      : Object.hasOwn(lab.probes, use)
        ? `Add a goal on ${use} (${lab.probes[use]!.label})`
        : `To require that it holds for longer, use ${use}`
  if (kind === 'later')
    return (
      `${passed} after ${formatDuration(shared.trial.until)}, ` +
      `but is missed after ${formatDuration(at)}, with ${amount}. ${advice}.`
    )
  if (kind === 'omitted') return `${passed}, but ${goal.probe} leaves out ${amount}, which ${omits} counts. ${advice}.`
  const scope = lab.probes[goal.probe]!.resets ? 'was reset during the run' : 'covers only the end of the run'
  return `${passed}, but ${goal.probe} ${scope}. It was ${amount} at ${formatTimestamp(at)}. ${advice}.`
}
