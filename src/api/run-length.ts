import { formatDuration, type Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { affordableDuration } from '../experiment/affordable.ts'
import { type AnyRun, readProbe } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { longestWideDuration, neededRunLength } from '../scenario/run-length.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { MAX_RUN_DURATION } from '../scenario/valid-values.ts'
import type { Budget } from '../sim/budget.ts'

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

const STEP: Millis = 10_000
/** After its last act, an unhealthy system gets its reaction time, within these bounds, to start recovering. */
const MIN_WATCH: Millis = 30_000
const MAX_WATCH: Millis = 300_000
/** Fewer unfinished requests and messages are no backlog. */
const MIN_BACKLOG = 10
/** A run with more unfinished requests and messages is near the limits of the simulation, so it is not extended. */
const MAX_UNFINISHED = 20_000

/**
 * Yields later end times for a system's run, until its acts are over and it is healthy or no longer recovering. Reach
 * each time before requesting the next.
 */
export function* extendUntilSettled(lab: AnyLab, { acts }: Scenario, run: AnyRun): Iterable<Millis> {
  const lastAct = acts.at(-1)?.at
  if (lastAct === undefined) return
  const watch = Math.min(
    MAX_WATCH,
    Math.max(MIN_WATCH, requireSystem(lab).faultResponse(run.params as never).reactionTime),
  )
  const read = (probe: string): number => (probe in lab.probes ? readProbe(lab, run, probe) : 0)
  let lowest = { unfinished: Infinity, at: run.now }
  while (run.number < MAX_EVENTS && run.now + STEP <= MAX_RUN_DURATION) {
    const unfinished = read('inFlight') + read('messagesStored')
    // A backlog is still draining while it keeps reaching new lows.
    if (unfinished < lowest.unfinished || run.now <= lastAct) lowest = { unfinished, at: run.now }
    const isUnwell = ['degraded', 'failing'].includes(requireSystem(lab).status(run.world).key)
    const isDraining = unfinished >= MIN_BACKLOG && run.now < lowest.at + MIN_WATCH
    const isOver = run.now >= lastAct + STEP && !(isUnwell && (run.now < lastAct + watch || isDraining))
    if (isOver || unfinished > MAX_UNFINISHED) return
    yield run.now + STEP
  }
}
