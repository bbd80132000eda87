import type { Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValue, ParamValues } from '../../contract/param.ts'
import { PLAY, playSpeedOf } from '../../contract/play.ts'
import type { PlannedAct } from '../../contract/preset.ts'
import { endOf, type Gesture, listPlayFaults } from '../play-faults.ts'
import { paramsAt } from '../run.ts'
import { isTunable, presetScenario, type Scenario, sortActs } from '../scenario.ts'
import { differingFrom, findTrouble } from './tuning.ts'

/** A fault, its end and the recovery. */
export interface Incident {
  /** One of Play's faults. Undefined for those of the user's run. */
  readonly fault: Gesture | undefined
  /** Present if no single control names the fault. */
  readonly name?: string
  /** The load dial and its value in these runs, if the user's run has moved it. */
  readonly load?: readonly [name: string, value: ParamValue]
  /** The same incident with different seeds and lengths. */
  readonly runs: readonly Scenario[]
  readonly until: Millis
}

// These times are playback at Play's opening speed.
const HEALTHY_TIME: Millis = 3000
const FAULT_TIME: Millis = 12_000
const RECOVERY_TIME: Millis = 15_000
/** A longer healthy start would only dilute the totals, so it is cut. */
const MAX_HEALTHY_TIME: Millis = 15_000

/** With one length, a timer that happens to expire just after the fault would look better than its neighbours. */
const LENGTHS: readonly number[] = [1, 0.8, 1.25]
/** Bounds the cost of incidents for settings with long timers. */
const MAX_STRETCH = 10

/** Returns the longest of the mechanism's durations that `params` have changed from `usual`, or 0. */
export function findLongestTimer(lab: AnyLab, params: ParamValues, usual: ParamValues): Millis {
  const timers = Object.keys(differingFrom(params, usual)).filter(
    (name) => isTunable(lab, name) && lab.params[name].unit === 'ms' && lab.params[name].shownWhen?.(params) !== false,
  )
  return Math.max(0, ...timers.map((name) => Number(params[name])))
}

/** Lists the gestures that end the faults and changes of load that still apply after a scenario's last act. */
function listEndings(lab: AnyLab, scenario: Scenario, opening: ParamValues): readonly Gesture[] {
  const { acts, params } = scenario
  const presses = acts.flatMap((act, index) => {
    const end = act.do === undefined ? undefined : endOf(lab, act, params)
    const isOpen = end?.do !== undefined && !acts.slice(index).some((later) => later.do === end.do)
    return isOpen ? end : []
  })
  const pressed = { ...scenario, acts: [...acts, ...presses.map((press) => ({ ...press, at: Infinity }))] }
  // A scenario can start with a fault, which must not come back if the user has cleared it.
  const raised = differingFrom(differingFrom(paramsAt(lab, pressed, Infinity), params), opening)
  const reset = endOf(lab, { set: raised }, params)
  return reset ? [...presses, reset] : presses
}

/**
 * Lists the incidents on which settings are judged: the faults of the Before run, each of Play's, and the lab's further one.
 * They last longer if that run has long timers, as imported settings do.
 */
export function listIncidents(lab: AnyLab, before: Scenario): readonly Incident[] {
  const opening = presetScenario(lab, PLAY).params
  const opensAt = lab.presets.find(({ key }) => key === PLAY)?.from ?? 0
  const speed = playSpeedOf(lab)
  const needed = (2 * findLongestTimer(lab, before.params, opening)) / RECOVERY_TIME
  const scale = Math.min(Math.max(speed, needed), MAX_STRETCH * speed)

  /** The times of `acts` and `length` count from `start`. */
  function vary(start: Millis, acts: readonly PlannedAct[], length: Millis): Omit<Incident, 'fault'> {
    const runs = LENGTHS.map((factor, index) => ({
      ...before,
      seed: before.seed > Number.MAX_SAFE_INTEGER - index ? index : before.seed + index,
      acts: sortActs(acts.map((act) => ({ ...act, at: Math.max(0, Math.round(start + act.at * factor)) }))),
    }))
    return { runs, until: Math.round(start + length * Math.max(...LENGTHS) + RECOVERY_TIME * scale) }
  }

  function finishOwn(first: Millis, last: Millis): Incident {
    const endings = listEndings(lab, before, opening)
    const length = Math.max(FAULT_TIME * scale, last - first + (endings.length > 0 ? FAULT_TIME * scale : 0))
    const acts = [
      ...before.acts.map((act) => ({ ...act, at: act.at - first })),
      ...endings.map((end) => ({ ...end, at: length })),
    ]
    return { fault: undefined, ...vary(Math.min(first, opensAt + MAX_HEALTHY_TIME * scale), acts, length) }
  }

  function inject(fault: Gesture, end?: Gesture): Incident {
    const length = FAULT_TIME * scale
    const acts = [{ ...fault, at: 0 }, ...(end ? [{ ...end, at: length }] : [])]
    const [dial = ''] = lab.dials
    const isOtherLoad = fault.set?.[dial] === undefined && before.acts.some(({ set }) => set?.[dial] !== undefined)
    const load = [dial, before.params[dial]!] as const
    return { fault, ...(isOtherLoad && { load }), ...vary(opensAt + HEALTHY_TIME * scale, acts, length) }
  }

  const others = listPlayFaults(lab, before.params).map(({ start, end }) => inject(start, end))
  const further = lab.play?.without.furtherFault
  if (further) others.push({ ...inject({ set: further.set }), name: further.name })
  const first = before.acts[findTrouble(lab, before.acts)]
  const last = before.acts.at(-1)
  return first && last ? [finishOwn(first.at, last.at), ...others] : others
}
