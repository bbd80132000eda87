import type { Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValue, ParamValues } from '../../contract/param.ts'
import { PLAY, playSpeedOf } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import { type Episode, listEpisodes } from '../episodes.ts'
import { endOf, listPlayFaults, type UntimedAct } from '../play-faults.ts'
import { getPlayParams, presetScenario, type Scenario, sortActs, type TrialConfig } from '../scenario.ts'
import { findLongestTimer } from '../timers.ts'
import { MAX_RUN_DURATION } from '../valid-values.ts'
import { findTrouble } from './plan.ts'

/** A fault, its end and the recovery. */
export interface TestIncident {
  /** One of Play's faults. Undefined for those of the user's run. */
  readonly fault: UntimedAct | undefined
  /** Present if no single control names the fault. */
  readonly name?: string
  /** The load slider and its value in these runs, if the user's run has moved it. */
  readonly load?: readonly [name: string, value: ParamValue]
  /** The same incident with different seeds and lengths. */
  readonly runs: readonly Scenario[]
  readonly until: Millis
}

// These times are playback at Play's opening speed.
const HEALTHY_TIME: Millis = 3000
const FAULT_TIME: Millis = 12_000
const RECOVERY_TIME: Millis = 15_000
/** Three steps leave most of the recovery within the run. */
const DELAY_STEP: Millis = 1500
/** A longer healthy start would only dilute the totals, so it is cut. */
const MAX_HEALTHY_TIME: Millis = 15_000

/** With one length, a timer that happens to expire just after the fault would look better than its neighbours. */
const LENGTHS: readonly number[] = [1, 0.8, 1.25]
/** Bounds the cost of incidents for settings with long timers. */
const MAX_STRETCH = 10

/** Returns an incident whose faults come later, by a different time in each run. */
export function postpone(lab: AnyLab, incident: TestIncident): TestIncident {
  const runs = incident.runs.map((run, index) => ({
    ...run,
    acts: run.acts.map((act) => ({ ...act, at: act.at + Math.round((index + 1) * DELAY_STEP * playSpeedOf(lab)) })),
  }))
  return { ...incident, runs }
}

/** Returns the action that ends an episode, if it is still in force after the scenario's last act. */
function findEnding(lab: AnyLab, scenario: Scenario, { end, peak, values }: Episode): UntimedAct | undefined {
  const { acts, params } = scenario
  // A scenario can start with a fault, which must not come back if the user has cleared it.
  const isCleared = values && values.last === getPlayParams(lab, scenario)[values.setting]
  return end !== undefined || isCleared ? undefined : endOf(lab, acts[peak]!, params)
}

/** Returns the time of the last act, or the end of a timed fault that outlasts it. */
const findLastChange = ({ acts }: Scenario, episodes: readonly Episode[]): Millis =>
  Math.max(acts.at(-1)?.at ?? 0, ...episodes.map(({ end = 0 }) => end))

/** Returns how much virtual time stands for a unit of playback. Long timers, such as imported ones, need more. */
function findTimeScale(lab: AnyLab, params: ParamValues): number {
  const speed = playSpeedOf(lab)
  const needed = (2 * findLongestTimer(lab, params, presetScenario(lab, PLAY).params)) / RECOVERY_TIME
  return Math.min(Math.max(speed, needed), MAX_STRETCH * speed)
}

/** Extends a sweep's runs to cover the user's incident and its recovery, so that they agree with Compare settings. */
export function coverIncident(lab: AnyLab, scenario: Scenario, trial: TrialConfig): TrialConfig {
  if (findTrouble(lab, scenario.acts) < 0) return trial
  const episodes = listEpisodes(lab, scenario)
  const recovered = findLastChange(scenario, episodes) + RECOVERY_TIME * findTimeScale(lab, scenario.params)
  const until = Math.min(Math.max(trial.until, Math.ceil(recovered / 1000) * 1000), MAX_RUN_DURATION)
  // Applied from the start, a slider's way out and back would cancel, and leave no incident.
  const hasDraggedFault = episodes.some(
    ({ back, group, kind }) => kind === 'setting' && group !== 'mechanism' && back.length > 0,
  )
  return { ...trial, until, fromStart: trial.fromStart && !hasDraggedFault }
}

/**
 * Lists the incidents on which settings are judged: the faults of the other run, each of Play's, and the lab's further
 * one. They last longer if that run has long timers, as imported settings do.
 */
export function listIncidents(lab: AnyLab, before: Scenario): readonly TestIncident[] {
  const opensAt = lab.presets.find(({ key }) => key === PLAY)?.from ?? 0
  const scale = findTimeScale(lab, before.params)

  /** The times of `acts` and `length` count from `start`. */
  function vary(start: Millis, acts: readonly PlannedAct[], length: Millis): Omit<TestIncident, 'fault'> {
    const runs = LENGTHS.map((factor, index) => ({
      ...before,
      seed: before.seed > Number.MAX_SAFE_INTEGER - index ? index : before.seed + index,
      acts: sortActs(acts.map((act) => ({ ...act, at: Math.max(0, Math.round(start + act.at * factor)) }))),
    }))
    return { runs, until: Math.round(start + length * Math.max(...LENGTHS) + RECOVERY_TIME * scale) }
  }

  function finishOwn(first: Millis): TestIncident {
    const episodes = listEpisodes(lab, before)
    const last = findLastChange(before, episodes)
    const endings = episodes.flatMap((episode) => findEnding(lab, before, episode) ?? [])
    const length = Math.max(FAULT_TIME * scale, last - first + (endings.length > 0 ? FAULT_TIME * scale : 0))
    const acts = [
      ...before.acts.map((act) => ({ ...act, at: act.at - first })),
      ...endings.map((end) => ({ ...end, at: length })),
    ]
    return { fault: undefined, ...vary(Math.min(first, opensAt + MAX_HEALTHY_TIME * scale), acts, length) }
  }

  function inject(fault: UntimedAct, end?: UntimedAct): TestIncident {
    const length = FAULT_TIME * scale
    const acts = [{ ...fault, at: 0 }, ...(end ? [{ ...end, at: length }] : [])]
    const [slider = ''] = lab.loadAndFaultSliders
    const isOtherLoad = fault.set?.[slider] === undefined && before.acts.some(({ set }) => set?.[slider] !== undefined)
    const load = [slider, before.params[slider]!] as const
    return { fault, ...(isOtherLoad && { load }), ...vary(opensAt + HEALTHY_TIME * scale, acts, length) }
  }

  const others = listPlayFaults(lab, before.params).map(({ start, end }) => inject(start, end))
  const further = lab.play?.without.furtherFault
  if (further) others.push({ ...inject({ set: further.set }), name: further.name })
  const first = before.acts[findTrouble(lab, before.acts)]
  return first ? [finishOwn(first.at), ...others] : others
}
