import { groupBy } from '../base/group-by.ts'
import type { Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { PlannedAct } from '../contract/preset.ts'

/** Changes of one setting that follow each other within this much playback are one drag. */
export const DRAG_GAP: Millis = 1000

/** A run's acts, with the event in which each was applied. */
export interface ActHistory {
  readonly acts: readonly PlannedAct[]
  readonly events: readonly number[]
  /** The settings before the first act. */
  readonly params: ParamValues
}

/** The indices of uses of one slider or button, in order. */
export type ControlUses = readonly number[]

/** Identifies the slider or button that made an act. */
export const controlOf = (act: PlannedAct): string => act.do ?? Object.keys(act.set ?? {}).join()

/** Counts the acts that were applied up to an event. */
export const countActs = ({ events }: ActHistory, event: number): number =>
  events.filter((each) => each <= event).length

/** Groups the acts up to an event by their slider or button, most recently used last. */
export function groupByControl(history: ActHistory, event: number): readonly ControlUses[] {
  const controls = history.acts.slice(0, countActs(history, event)).map(controlOf)
  const groups = groupBy([...controls.keys()], (index) => controls[index])
  return [...groups.values()].sort((a, b) => Math.max(...a) - Math.max(...b))
}

/** Groups acts into presses and drags, in order. */
export function listGestures(lab: AnyLab, acts: readonly PlannedAct[]): readonly ControlUses[] {
  const gestures: number[][] = []
  for (const [index, act] of acts.entries()) {
    const previous = acts[index - 1]
    const isSameSlider = previous && !act.do && controlOf(previous) === controlOf(act)
    if (isSameSlider && act.at - previous.at < DRAG_GAP * playSpeedOf(lab)) gestures.at(-1)?.push(index)
    else gestures.push([index])
  }
  return gestures
}

/** Returns the settings after the first `count` acts. */
export function paramsAfter(lab: AnyLab, { acts, params }: ActHistory, count: number): ParamValues {
  const changes = acts.slice(0, count).flatMap((act) => [lab.acts[act.do ?? '']?.sets, act.set])
  return Object.assign({}, params, ...changes)
}
