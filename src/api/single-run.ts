import { formatCount, formatDuration, formatTimestamp, type Millis } from '../base/units.ts'
import type { Probe } from '../contract/chart.ts'
import type { Invariant } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'
import { asSystem, isSystem } from '../contract/system/lab.ts'
import { countOverdue, isProbeUnfinished, readProbe, startRun } from '../experiment/condition.ts'
import { anyFails } from '../experiment/invariant-checks.ts'
import { explainExceededLimitSync } from '../experiment/limit-diagnosis.ts'
import { readWorstCase } from '../experiment/measure-goals.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { runDigest } from '../experiment/run-digest.ts'
import { readCaption } from '../explain/caption.ts'
import type { SummaryLine } from '../explain/types.ts'
import { loadBeats } from '../labs/beat-catalog.ts'
import { stepsToPosition } from '../scenario/position.ts'
import { getOverrides } from '../scenario/scenario.ts'
import { trialScenario } from '../scenario/sweep/trial.ts'
import { LAST_EVENT } from '../scenario/valid-values.ts'
import type { AdvanceResult } from '../sim/budget.ts'
import type { Observer, Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import { describeEarlyEnd, findEarlyEnd } from './early-end.ts'
import type { Execution } from './execution.ts'
import type { RunRequest } from './request.ts'
import { extendToDefaultEnd, extendUntilSettled, listOwnActs, SETTLING_LIMITS } from './run-length.ts'
import { StoryRecorder } from './story.ts'
import type { Story } from './story-types.ts'
import { SummaryRecorder } from './summary-recorder.ts'
import type { EarlyEnd, RunResult } from './types.ts'

/** The first violation of an invariant and the event that caused it. */
export interface InvariantViolation {
  readonly invariant: Invariant<Params, unknown>
  readonly at: Position
  readonly eventText: string | undefined
}

export interface FinishedRun {
  readonly simulation: AnySimulation
  readonly ended: AdvanceResult
  readonly violations: readonly InvariantViolation[]
  /** Keys of the invariants that could be checked with these settings. */
  readonly checked: ReadonlySet<string>
  /** Only a system has one, and only without a `Recording`. */
  readonly story: Story | undefined
  /** Only a lab other than a system has them, and only without a `Recording`. */
  readonly moments: readonly SummaryLine[] | undefined
  /** Set by `withEarlyEnd`. */
  readonly endedEarly?: EarlyEnd | undefined
}

/** Additional output of a run. */
interface Recording {
  readonly observe?: (run: AnySimulation) => Observer<unknown>
  /** Ends the run early. */
  readonly isFull?: () => boolean
}

/** Runs the scenario to its position, or to the end of its story, and checks the invariants after every event. */
export async function executeRun(
  request: RunRequest,
  execution: Execution,
  recording?: Recording,
): Promise<FinishedRun> {
  const { isOpenEnded, lab, shared, untilSettled } = request
  const { position, scenario } = shared
  const simulation = startRun(lab, scenario)
  const recorder = isSystem(lab) && !recording ? new StoryRecorder(request, simulation) : undefined
  const moments =
    recorder || recording ? undefined : new SummaryRecorder(lab, await loadBeats(lab.id), scenario, simulation)
  const invariants: readonly Invariant<Params, unknown>[] = lab.invariants
  const broken = new Map<string, InvariantViolation>()
  /** Those that have not applied so far. With some settings, one never does. */
  let unchecked = invariants
  const applies = ({ holds }: Invariant<Params, unknown>): boolean =>
    holds(simulation.world, simulation.params, simulation.now) !== undefined
  const check = (event: unknown): void => {
    unchecked = unchecked.filter((invariant) => !applies(invariant))
    for (const invariant of invariants) {
      const holds = invariant.holds(simulation.world, simulation.params, simulation.now)
      if (holds !== false || broken.has(invariant.key)) continue
      const at: Position = simulation.position
      broken.set(invariant.key, {
        invariant,
        at,
        eventText: event === undefined ? undefined : lab.describeEvent(event),
      })
    }
  }
  const hasViolation = anyFails(invariants.map(({ holds }) => holds))
  let current: unknown
  const observer: Observer<unknown> = {
    ...recording?.observe?.(simulation),
    ...(recorder && { sampled: (time: Millis) => recorder.sample(simulation, time) }),
    ...(moments && { onPart: moments.onPart.bind(moments), sampled: moments.sampled.bind(moments) }),
    handling(_number, _now, _cause, event) {
      current = event
      moments?.handling()
    },
    handled() {
      const { now, params, world } = simulation
      moments?.handled()
      if (hasViolation(world, params, now) || unchecked.some(applies)) check(current)
    },
  }
  check(undefined)
  simulation.observer = observer
  const isFull = (): boolean => recording?.isFull?.() ?? false
  const budget = { events: Infinity, expired: () => isFull() || execution.budget.expired() }
  function* listTargets(): Iterable<Position> {
    yield* stepsToPosition(position, simulation)
    if (recorder && untilSettled)
      for (const time of extendUntilSettled(lab, scenario, simulation, recorder.settling))
        yield { time, event: LAST_EVENT }
    else if (recorder && isOpenEnded)
      for (const time of extendToDefaultEnd(lab, scenario, simulation)) yield { time, event: LAST_EVENT }
  }
  function* advance(): Resumable<AdvanceResult> {
    for (const target of listTargets()) {
      let outcome = simulation.advance(target, budget)
      while (outcome === 'behind' && !isFull() && !(yield)) outcome = simulation.advance(target, budget)
      if (outcome !== 'arrived') return outcome
    }
    return 'arrived'
  }
  const ended = await execution.drive(advance(), () => Math.min(1, simulation.now / position.time) || 0)
  const story = await recorder?.finish(simulation, execution)
  execution.completeRun()
  return {
    simulation,
    ended,
    violations: [...broken.values()],
    checked: new Set(invariants.filter((invariant) => !unchecked.includes(invariant)).map(({ key }) => key)),
    story,
    moments: moments?.finish(new Map([...broken].map(([key, { at }]) => [key, at]))),
  }
}

/**
 * Adds whether a lab's run ended before its outcome. This may replay it, so call it after the runs that decide the
 * result.
 */
export async function withEarlyEnd(request: RunRequest, run: FinishedRun, execution: Execution): Promise<FinishedRun> {
  if (run.ended !== 'arrived' || isSystem(request.lab)) return run
  return { ...run, endedEarly: await execution.drive(findEarlyEnd(request, run.simulation, execution.budget)) }
}

/** Reads the final state of a run. The field names are public. */
export function summarizeRun(
  { lab, shared: { scenario } }: RunRequest,
  { simulation, violations, checked, story, moments, endedEarly }: FinishedRun,
): RunResult {
  const { world, params, now } = simulation
  const probes = Object.entries(lab.probes as Readonly<Record<string, Probe<Params, unknown>>>)
  const invariants: readonly Invariant<Params, unknown>[] = lab.invariants
  const omitsOverdue = (name: string): boolean =>
    !Object.is(readWorstCase(lab, simulation, name), readProbe(lab, simulation, name))
  const broken = new Set(violations.map(({ invariant }) => invariant.key))
  const system = asSystem(lab)
  const guessed = system?.guesses(scenario.params) ?? []
  const { counts } = simulation.tally
  const status = system?.health(world)
  return {
    lab: lab.id,
    semantics: lab.semantics,
    seed: scenario.seed,
    position: simulation.position,
    digest: runDigest(lab, simulation),
    caption: readCaption(lab, simulation).text.replaceAll('**', ''),
    ...(status && { status: status.key }),
    ...(story && { story }),
    ...(moments && { moments: moments.map(({ position, text }) => ({ at: position.time, text })) }),
    ...(endedEarly && { endedEarly }),
    probes: Object.fromEntries(probes.map(([name, probe]) => [name, finite(probe.read(world, params, now))])),
    unfinished: Object.keys(lab.probes).filter(
      (name) => isProbeUnfinished(lab, simulation, name) || omitsOverdue(name),
    ),
    overdue: countOverdue(lab, simulation),
    ...(guessed.length > 0 && { guessed }),
    ...(system?.mismatches.length && { mismatched: system.mismatches }),
    parts: Object.fromEntries(lab.partRegistry.names.map((name, part) => [name, counts[part] ?? 0])),
    invariants: Object.fromEntries(
      invariants.map(({ key }) => [key, broken.has(key) ? false : checked.has(key) ? true : null]),
    ),
  }
}

const finite = (value: number): number | null => (Number.isFinite(value) ? value : null)

export const describeViolation = ({ invariant, at, eventText }: InvariantViolation): string =>
  [
    `The invariant “${invariant.label}” (${invariant.key})`,
    `was violated at ${formatTimestamp(at.time)} by event ${at.event}${eventText ? `: ${eventText}` : ''}.`,
  ].join(' ')

/**
 * Warns if the run ends before an act that the user scheduled. A preset's own acts are exempt, because stopping a
 * preset early is normal. `trialEnd` is the end of the goals' trial, if one follows: it has its own warning.
 */
function listSkippedActWarnings(
  { lab, shared, notation }: RunRequest,
  end: Millis,
  trialEnd?: Millis,
): readonly string[] {
  if (trialEnd === end) return []
  const skipped = listOwnActs(lab, shared.scenario).filter(({ at }) => at > end)
  const last = skipped.at(-1)
  if (!last) return []
  return [
    `The run ends after ${formatDuration(end)} and skips ${formatCount(skipped.length, 'actions')} ` +
      `scheduled later. Set ${notation.options.until} beyond ${formatDuration(last.at)} to include every action.`,
  ]
}

/** Says why a run has no outcome yet, and how to get one. */
export function describeUnsettled(request: RunRequest, { endedEarly, story }: FinishedRun): string | undefined {
  if (endedEarly) return describeEarlyEnd(request, endedEarly)
  const { notation, untilSettled } = request
  if (!story || story.settled) return undefined
  const { until } = notation.options
  const advice = untilSettled
    ? `It may never settle: ${until} settled stops ${SETTLING_LIMITS}.`
    : `Use ${until} settled to see the outcome.`
  return `The run ended before the system had settled: ${story.unsettled}. ${advice}`
}

const hasTrial = ({ shared }: RunRequest): boolean => shared.goals !== undefined || getOverrides(shared) !== undefined

/** Extends the runs on which goals or a comparison are measured to `end`, so that they cover the whole printed run. */
export function withTrialUntil(request: RunRequest, end: Millis = request.shared.position.time): RunRequest {
  const { shared } = request
  if (!hasTrial(request) || end <= shared.trial.until) return request
  return { ...request, shared: { ...shared, trial: { ...shared.trial, until: end } } }
}

/**
 * Returns the request for the single run that is printed above the results of goals or a comparison. That run lasts at
 * least as long as the measured runs and, with goals, uses their first seed.
 */
export function toPrintedRun(request: RunRequest): RunRequest {
  if (!hasTrial(request)) return request
  const { lab, shared, untilSettled } = request
  const { goals, trial } = shared
  const isShorter = shared.position.time < trial.until && !untilSettled
  const position = isShorter ? { time: trial.until, event: LAST_EVENT } : shared.position
  const scenario = goals ? trialScenario(lab, shared.scenario, trial) : shared.scenario
  return { ...request, shared: { ...shared, position, scenario } }
}

/**
 * Extends the runs that measure goals and comparisons to the length of the printed run, which can continue past its
 * planned end until the system settles.
 */
export function withPrintedLength(request: RunRequest, { simulation }: FinishedRun): RunRequest {
  const { shared, untilSettled } = request
  if (!untilSettled) return withTrialUntil(request, Math.max(shared.position.time, simulation.now))
  const position = { time: simulation.now, event: LAST_EVENT }
  return { ...request, shared: { ...shared, position, trial: { ...shared.trial, until: simulation.now } } }
}

/** Says that a run was extended beyond its default end, that this end is too early, or that it skips acts. */
export function listRunLengthWarnings(
  request: RunRequest,
  { endedEarly, simulation, story }: FinishedRun,
  trialEnd?: Millis,
): readonly string[] {
  const { time } = request.shared.position
  const followed = story?.settled ? 'its faults and the recovery' : 'its faults'
  const extension =
    `The run was extended to ${formatDuration(simulation.now)} to follow ${followed}. ` +
    `Use ${request.notation.options.until} to change it.`
  return [
    ...(simulation.now > time && !request.untilSettled ? [extension] : []),
    ...(endedEarly && !request.hasChosenEnd ? [describeEarlyEnd(request, endedEarly)] : []),
    ...listSkippedActWarnings(request, Math.max(time, simulation.now), trialEnd),
  ]
}

/** States how far a run got before it stopped early. */
export const describeStop = ({ shared }: RunRequest, { simulation }: FinishedRun): string =>
  `The run was stopped at ${formatTimestamp(simulation.now)}` +
  `${simulation.now > shared.position.time ? '' : ` of ${formatTimestamp(shared.position.time)}`}.`

/** Explains which size limit stopped a run. Undefined if none did. */
export function describeExceededLimit(request: RunRequest, run: FinishedRun): string | undefined {
  const { excess } = run.simulation
  if (excess === undefined) return undefined
  return `${describeStop(request, run)} ${explainExceededLimitSync(request.lab, request.shared.scenario, run.simulation, excess)}`
}
