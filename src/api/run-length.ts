import { formatCount, formatDuration, formatNumber, type Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Goal, PlannedAct } from '../contract/preset.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { timeToReact } from '../contract/system/settling.ts'
import { affordableDuration } from '../experiment/affordable.ts'
import { readProbe } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { SettlingMonitor } from '../experiment/settling.ts'
import { longestWideDuration, neededRunLength } from '../scenario/run-length.ts'
import { isSameAct, listPresetsOfSpec, type Scenario } from '../scenario/scenario.ts'
import { MAX_RUN_DURATION } from '../scenario/valid-values.ts'
import type { Budget } from '../sim/budget.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/** A run whose length the user did not choose has about this many events at most, so that it takes seconds. */
const MAX_EVENTS = 5_000_000

interface FittedLength {
  /** The length that the settings need and that is affordable, or 0 if they need no special length. */
  readonly needed: Millis
  /** The default end time. */
  readonly until: Millis
  readonly notices: readonly string[]
}

/** Extends the default end time for durations beyond their sliders, and says if the run is still too short. */
export function* fitRunLength(
  lab: AnyLab,
  scenario: Scenario,
  usual: Millis,
  untilOption: string,
  budget?: Budget,
): Resumable<FittedLength> {
  const longest = longestWideDuration(lab, scenario.params)
  const wanted = neededRunLength(lab, scenario.params)
  if (!longest || wanted <= usual) return { needed: wanted, until: usual, notices: [] }
  const affordable = (yield* affordableDuration(lab, scenario, wanted, MAX_EVENTS, budget)) ?? 0
  const until = affordable === wanted ? wanted : Math.max(1, Math.floor(affordable / usual)) * usual
  const setting = `${longest.name} is ${formatDuration(longest.value)}`
  const notice =
    until === wanted
      ? `The run was extended to ${formatDuration(until)} because ${setting}. Use ${untilOption} to change it.`
      : `${setting}, but at this load the run was extended only to ${formatDuration(until)}. Use ${untilOption} for a longer run.`
  return { needed: until, until, notices: [notice] }
}

/** Lists the acts that the user scheduled, as opposed to those of a preset. */
export function listOwnActs(lab: AnyLab, scenario: Scenario): readonly PlannedAct[] {
  const presetActs = listPresetsOfSpec(lab, scenario)
    .map(([, preset]) => preset)
    .filter(({ acts }) => acts.every((act) => scenario.acts.some((other) => isSameAct(act, other))))
    .flatMap(({ acts }) => acts)
  return scenario.acts.filter((act) => !presetActs.some((other) => isSameAct(act, other)))
}

/**
 * Returns the length of the runs on which goals are measured, normally `trial`. If a goal must hold for longer than
 * both those runs and the `printed` run last, its duration is added, so that the goal can be met.
 */
export function fitGoalDurations(goals: readonly Goal[], trial: Millis, printed: Millis): Millis {
  const longest = Math.max(0, ...goals.map((goal) => goal.for ?? 0))
  return longest > Math.max(trial, printed) ? Math.min(MAX_RUN_DURATION, trial + longest) : trial
}

const STEP: Millis = 10_000
/** A backlog counts as draining for this long after its last low. */
const DRAIN_PAUSE: Millis = 30_000
/** Fewer unfinished requests and messages are no backlog. */
const MIN_BACKLOG = 10
/** A run with more unfinished requests and messages is near the limits of the simulation, so it is not extended. */
export const MAX_UNFINISHED = 20_000

/** A system that never settles is followed for this long after its last act. */
const MAX_SETTLING: Millis = 6 * 3_600_000

export const SETTLING_LIMITS =
  `${formatDuration(MAX_SETTLING)} after the last fault, at ${formatCount(MAX_EVENTS, 'events')}, ` +
  `or at a growing backlog of ${formatNumber(MAX_UNFINISHED)}`

const countUnfinished = (lab: AnyLab, run: AnySimulation): number =>
  readProbe(lab, run, 'inFlight') + (readProbe(lab, run, 'messagesStored') || 0)

/**
 * Yields later end times until a system's run has settled, within `SETTLING_LIMITS`. Reach each before requesting the
 * next.
 */
export function* extendUntilSettled(
  lab: AnyLab,
  { acts }: Scenario,
  run: AnySimulation,
  monitor: SettlingMonitor,
): Iterable<Millis> {
  const limit = Math.min(MAX_RUN_DURATION, (acts.at(-1)?.at ?? 0) + MAX_SETTLING)
  while (run.number < MAX_EVENTS && run.now < limit && !monitor.staysSettled()) {
    // A queue also holds the calls that nobody waits for any more, as in a retry storm.
    const backlogs = requireSystem(lab).diagnostics.levels.map(({ read }) => read(run.world))
    const isLarge =
      Math.max(countUnfinished(lab, run), ...backlogs) > MAX_UNFINISHED || readProbe(lab, run, 'overLimit') > 0
    if (isLarge && monitor.findUnsettled()?.kind === 'growing') return
    yield Math.min(limit, run.now + STEP)
  }
}

/**
 * Likewise for the default length: until the acts are over and the system is healthy or no longer recovering. Scripts
 * rely on this length, so it must not change. It says nothing about whether the run has settled.
 */
export function* extendToDefaultEnd(lab: AnyLab, { acts }: Scenario, run: AnySimulation): Iterable<Millis> {
  const lastAct = acts.at(-1)?.at
  if (lastAct === undefined) return
  const watch = timeToReact(requireSystem(lab).faultResponse(run.params).reactionTime)
  let lowest = { unfinished: Infinity, at: run.now }
  while (run.number < MAX_EVENTS && run.now + STEP <= MAX_RUN_DURATION) {
    const unfinished = countUnfinished(lab, run)
    // A backlog is still draining while it keeps reaching new lows.
    if (unfinished < lowest.unfinished || run.now <= lastAct) lowest = { unfinished, at: run.now }
    const isUnwell = ['degraded', 'failing'].includes(requireSystem(lab).health(run.world).key)
    const isDraining = unfinished >= MIN_BACKLOG && run.now < lowest.at + DRAIN_PAUSE
    const isOver = run.now >= lastAct + STEP && !(isUnwell && (run.now < lastAct + watch || isDraining))
    if (isOver || unfinished > MAX_UNFINISHED) return
    yield run.now + STEP
  }
}
