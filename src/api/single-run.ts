import { formatCount, formatDuration, formatTimestamp, type Millis } from '../base/units.ts'
import type { Probe } from '../contract/chart.ts'
import { specOf } from '../contract/derive.ts'
import type { Params } from '../contract/param.ts'
import type { Invariant } from '../contract/preset.ts'
import {
  type AnyRun,
  countOverdue,
  isProbeUnfinished,
  readProbe,
  readWorstCase,
  startRun,
} from '../experiment/condition.ts'
import { explainExceededLimitSync } from '../experiment/limit-diagnosis.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { runDigest } from '../experiment/run-digest.ts'
import { stepsToPosition } from '../scenario/position.ts'
import { isSameAct, presetScenario } from '../scenario/scenario.ts'
import type { AdvanceResult } from '../sim/budget.ts'
import type { Observer, Position } from '../sim/model.ts'
import { readCaption } from '../worker/caption.ts'
import type { Execution } from './execution.ts'
import type { RunRequest } from './request.ts'
import type { RunResult } from './types.ts'

/** The first violation of an invariant and the event that caused it. */
export interface InvariantViolation {
  readonly invariant: Invariant<Params, unknown>
  readonly at: Position
  readonly eventText: string | undefined
}

export interface FinishedRun {
  readonly simulation: AnyRun
  readonly ended: AdvanceResult
  readonly violations: readonly InvariantViolation[]
  /** Keys of the invariants that could be checked with these settings. */
  readonly checked: ReadonlySet<string>
}

/** Additional output of a run. */
interface Recording {
  readonly observe: (run: AnyRun) => Observer<unknown>
  /** Ends the run early. */
  readonly isFull?: () => boolean
}

/** Runs the scenario to its position and checks the invariants after every event. */
export async function executeRun(
  { lab, shared: { scenario, position } }: RunRequest,
  execution: Execution,
  recording?: Recording,
): Promise<FinishedRun> {
  const simulation = startRun(lab, scenario)
  const invariants: readonly Invariant<Params, unknown>[] = lab.invariants
  const broken = new Map<string, InvariantViolation>()
  const checked = new Set<string>()
  const check = (event: unknown): void => {
    for (const invariant of invariants) {
      const holds = invariant.holds(simulation.world, simulation.params as never, simulation.now)
      if (holds !== undefined) checked.add(invariant.key)
      if (holds !== false || broken.has(invariant.key)) continue
      const at: Position = simulation.position
      broken.set(invariant.key, {
        invariant,
        at,
        eventText: event === undefined ? undefined : lab.describeEvent(event),
      })
    }
  }
  let current: unknown
  const observer: Observer<unknown> = {
    ...recording?.observe(simulation),
    handling(_number, _now, _cause, event) {
      current = event
    },
    handled: () => check(current),
  }
  check(undefined)
  simulation.observer = observer
  const isFull = (): boolean => recording?.isFull?.() ?? false
  const budget = { events: Infinity, expired: () => isFull() || execution.budget.expired() }
  function* advance(): Resumable<AdvanceResult> {
    for (const target of stepsToPosition(position, simulation)) {
      let outcome = simulation.advance(target, budget)
      while (outcome === 'behind' && !isFull() && !(yield)) outcome = simulation.advance(target, budget)
      if (outcome !== 'arrived') return outcome
    }
    return 'arrived'
  }
  const ended = await execution.drive(advance(), () => simulation.now / position.time || 0)
  execution.completeRun()
  return { simulation, ended, violations: [...broken.values()], checked }
}

/** Reads the final state of a run. The field names are public. */
export function summarizeRun(
  { lab, shared: { scenario } }: RunRequest,
  { simulation, violations, checked }: FinishedRun,
): RunResult {
  const { world, params, now } = simulation
  const probes = Object.entries(lab.probes as Readonly<Record<string, Probe<Params, unknown>>>)
  const invariants: readonly Invariant<Params, unknown>[] = lab.invariants
  const omitsOverdue = (name: string): boolean =>
    !Object.is(readWorstCase(lab, simulation, name), readProbe(lab, simulation, name))
  const broken = new Set(violations.map(({ invariant }) => invariant.key))
  const guessed = lab.guesses?.(scenario.params as never) ?? []
  const { counts } = simulation.tally
  const status = lab.status?.(world)
  return {
    lab: lab.id,
    semantics: lab.semantics,
    seed: scenario.seed,
    position: simulation.position,
    digest: runDigest(lab, simulation),
    caption: readCaption(lab, simulation).text.replaceAll('**', ''),
    ...(status && { status: status.key }),
    probes: Object.fromEntries(probes.map(([name, probe]) => [name, finite(probe.read(world, params as never, now))])),
    unfinished: Object.keys(lab.probes).filter(
      (name) => isProbeUnfinished(lab, simulation, name) || omitsOverdue(name),
    ),
    overdue: countOverdue(lab, simulation),
    ...(guessed.length > 0 && { guessed }),
    ...(lab.mismatches?.length && { mismatched: lab.mismatches }),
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
 * Warns if the run ends before an act that the user scheduled. A preset's own acts are exempt, because stopping a preset
 * early is normal. `trialEnd` is the end of the goals' trial, if one follows: it has its own warning.
 */
export function listSkippedActWarnings({ lab, shared, notation }: RunRequest, trialEnd?: Millis): readonly string[] {
  const { scenario, position } = shared
  if (trialEnd === position.time) return []
  const presetActs = lab.presets
    .filter(({ params }) => specOf(params as typeof scenario.params) === specOf(scenario.params))
    .map(({ key }) => presetScenario(lab, key))
    .filter(({ acts }) => acts.every((act) => scenario.acts.some((other) => isSameAct(act, other))))
    .flatMap(({ acts }) => acts)
  const skipped = scenario.acts.filter(
    (act) => act.at > position.time && !presetActs.some((other) => isSameAct(act, other)),
  )
  const last = skipped.at(-1)
  if (!last) return []
  return [
    `The run ends after ${formatDuration(position.time)} and skips ${formatCount(skipped.length, 'actions')} ` +
      `scheduled later. Set ${notation.options.until} beyond ${formatDuration(last.at)} to include every action.`,
  ]
}

/** States how far a run got before it stopped early. */
export const describeStop = ({ shared }: RunRequest, { simulation }: FinishedRun): string =>
  `The run was stopped at ${formatTimestamp(simulation.now)} of ${formatTimestamp(shared.position.time)}.`

/** Explains which size limit stopped a run. Undefined if none did. */
export function describeExceededLimit(request: RunRequest, run: FinishedRun): string | undefined {
  const { excess } = run.simulation
  if (excess === undefined) return undefined
  return `${describeStop(request, run)} ${explainExceededLimitSync(request.lab, request.shared.scenario, run.simulation, excess)}`
}
