import type { Millis } from '../../../base/units.ts'
import { labOf } from '../../../contract/derive.ts'
import { describeAct } from '../../../contract/display/text.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { PlannedAct } from '../../../contract/preset.ts'
import type { FaultResponse } from '../../../contract/system/fault-response.ts'
import { harmProbes } from '../../../contract/system/harm.ts'
import { requireSystem } from '../../../contract/system/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { Sweep } from '../../../scenario/sweep/sweep.ts'
import { createTrialSweep, trialScenario } from '../../../scenario/sweep/trial.ts'
import { MAX_RUN_DURATION } from '../../../scenario/valid-values.ts'
import { planEarlyEnd, recoveryProbes } from './recovery.ts'

/** How many seeds each fault runs on, and for how long. Times that are absent are derived from the system. */
export interface WeakPointTrial {
  readonly seeds: number
  readonly duration?: Millis | undefined
  readonly until?: Millis | undefined
  /**
   * Enables screening, a faster search. It tries only faults and releases that can affect requests, stops each run once
   * it has settled, and repeats only the worst faults on further seeds.
   */
  readonly screen?: boolean | undefined
  /** Does not wait for timeouts that expire only after the work is lost. */
  readonly isBrief?: boolean
}

export const DEFAULT_WEAK_POINT_TRIAL: WeakPointTrial = { seeds: 3 }

/** A fault starts after this warm-up, or after a quarter of a shorter run. */
const WARM_UP: Millis = 30_000
/** Bounds of a derived duration. The upper one keeps a search affordable. */
const MIN_DURATION: Millis = 30_000
const MAX_DURATION: Millis = 900_000
/** Derived times are multiples of this. */
const ROUNDING: Millis = 10_000
/** The kubelet's longest restart backoff. No restart that a fault caused is delayed for longer. */
const MAX_BACKOFF: Millis = 300_000
const MIN_WATCH: Millis = 90_000
/** The number of samples of each probe after time 0. */
const POINTS = 60

/** One fault on one service, call or traffic source. */
export interface Fault {
  /** The key of the act that injects it. */
  readonly fault: string
  /** The act's scope, or an empty string if it affects the whole system. */
  readonly target: string
  readonly label: string
}

/** Independent runs that may execute in any order: for each seed, a baseline without faults and then each fault. */
export interface WeakPointSearch {
  readonly faults: readonly Fault[]
  readonly at: Millis
  readonly duration: Millis
  readonly response: FaultResponse
  readonly sweep: Sweep
  /** With screening, `sweep` has only the first seed, and `planConfirmation` uses these. */
  readonly laterSeeds: readonly number[]
  /** The number of faults that screening left out. */
  readonly skipped: number
  /** The sampled probes that add up over a run. */
  readonly cumulative: readonly string[]
}

/** How long a system should be watched after a fault, to tell slow recovery from none. */
export function watchTime({ reactionTime }: FaultResponse, duration: Millis): Millis {
  const longest = Math.max(duration, defaultDuration(reactionTime))
  return Math.max(MIN_WATCH, longest, Math.min(2 * longest, MAX_BACKOFF))
}

const defaultDuration = (reactionTime: Millis): Millis =>
  Math.min(MAX_DURATION, Math.max(MIN_DURATION, Math.ceil(reactionTime / ROUNDING) * ROUNDING))

/**
 * Derives the times that the trial omits. With a fixed run length, a derived fault duration leaves half of the time
 * after the warm-up for observing the recovery.
 */
function chooseTimes(response: FaultResponse, { duration: wanted, screen, until }: WeakPointTrial) {
  // Screened runs stop early once they settle, so they can allow the extra time that infrequent or long jobs need.
  const observed = screen ? response.observationTime : 0
  const derived = Math.max(defaultDuration(response.reactionTime), Math.floor(observed / 2 / ROUNDING) * ROUNDING)
  if (until === undefined) {
    const duration = wanted ?? derived
    return {
      at: WARM_UP,
      duration,
      until: Math.min(MAX_RUN_DURATION, WARM_UP + duration + Math.max(observed, watchTime(response, duration))),
    }
  }
  const at = Math.min(WARM_UP, until / 4)
  return { at, duration: wanted ?? Math.min(derived, Math.round((until - at) / 2)), until }
}

/** Plans the search with the scenario's current settings. Its own faults are removed, so that each run has one. */
export function createWeakPointSearch(named: AnyLab, scenario: Scenario, trial: WeakPointTrial): WeakPointSearch {
  const lab = labOf(named, scenario.params)
  const full = requireSystem(lab).faultResponse(trialScenario(lab, scenario, { fromStart: true }).params)
  const response = trial.isBrief ? { ...full, ...full.brief } : full
  const { at, duration, until } = chooseTimes(response, trial)
  const excluded = new Set([...Object.values(lab.acts).map(({ endedBy }) => endedBy), ...response.inapplicableFaults])
  const releases = trial.screen ? response.riskyReleases : []
  const all = Object.entries(lab.acts).filter(([name, { group, scope = '' }]) =>
    group === 'mechanism' ? name === `${scope}.deploy` && releases.includes(scope) : !excluded.has(name),
  )
  const injected = all.filter(([, { scope = '' }]) => !(trial.screen && response.redundantScopes.includes(scope)))
  const schedules = injected.map(([name, { endedBy }]): readonly PlannedAct[] => [
    { at, do: name },
    ...(endedBy === undefined ? [] : [{ at: at + duration, do: endedBy }]),
  ])
  const seeded = createTrialSweep(lab, scenario, { seeds: trial.seeds, until, fromStart: true }, [])
  const first = seeded.scenarios.slice(0, trial.screen ? 1 : undefined)
  const scenarios = first.flatMap((base) => [[], ...schedules].map((acts) => ({ ...base, acts })))
  const faults = injected.map(([fault, { scope = '' }]) => ({
    fault,
    target: scope,
    label: describeAct(lab, { at, do: fault }, scenario.params),
  }))
  const watched = [
    ...harmProbes(response.workloads),
    ...response.queues,
    ...Object.values(response.addends ?? {}),
    ...response.sideEffects.flatMap(({ probes }) => probes),
  ]
  const sampled = [...new Set([...recoveryProbes, 'failed', 'late', 'overdue', 'meanLatency', ...watched])]
  const lost = response.workloads.map(({ key }) => `${key}.lostWork`)

  const sweep = { ...seeded, scenarios, sampled, drawn: until, points: POINTS, sharedUntil: at - 1, isDiagnosed: true }
  return {
    faults,
    at,
    duration,
    response,
    sweep: trial.screen ? { ...sweep, earlyEnd: planEarlyEnd(response) } : sweep,
    laterSeeds: seeded.scenarios.slice(first.length).map(({ seed }) => seed),
    skipped: all.length - injected.length,
    cumulative: [...lost, ...sampled.filter((probe) => lab.probes[probe]?.kind === 'count')],
  }
}

/** Measured CPU time of a visit to a service, and of measuring one service for a simulated second. */
const VISIT_COST: Millis = 0.006
const SERVICE_COST: Millis = 0.02

/** Roughly estimates the CPU time of a search, assuming that the system recovers promptly from every fault. */
export function estimateCpuTime({ duration, faults, laterSeeds, response, sweep }: WeakPointSearch): Millis {
  const runs = sweep.scenarios.length + (laterSeeds.length * faults.length) / 4
  const simulated = sweep.earlyEnd ? duration + 2 * sweep.earlyEnd.quiet : sweep.until
  return ((runs * simulated) / 1000) * (VISIT_COST * response.visitRate + SERVICE_COST * response.queues.length)
}
