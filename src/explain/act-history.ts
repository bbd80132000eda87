import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import type { PlannedAct } from '../contract/preset.ts'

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

/** Groups the acts up to an event by their slider or button, most recently used last. */
export function groupByControl({ acts, events }: ActHistory, event: number): readonly ControlUses[] {
  const controls = new Map<string, number[]>()
  for (const [index, act] of acts.entries()) {
    if (!(events[index]! <= event)) break
    if (!controls.get(controlOf(act))?.push(index)) controls.set(controlOf(act), [index])
  }
  return [...controls.values()].sort((a, b) => a.at(-1)! - b.at(-1)!)
}

/** Returns the settings after the first `count` acts. */
export function paramsAfter(lab: AnyLab, { acts, params }: ActHistory, count: number): ParamValues {
  const changes = acts.slice(0, count).flatMap((act) => [lab.acts[act.do ?? '']?.sets, act.set])
  return Object.assign({}, params, ...changes)
}
