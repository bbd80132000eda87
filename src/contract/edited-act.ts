import type { PlannedAct } from './preset.ts'

/** Whether two acts have the same time and content. The scenario's encoding decides that. */
export type ActEquality = (a: PlannedAct, b: PlannedAct) => boolean

/** An act of an edited scenario. The indices refer to the scenario's acts before the edit. */
export interface EditedAct {
  readonly act: PlannedAct
  /** The act that this one was. Absent if the edit added it. */
  readonly origin?: number
  /** For an ending that the edit added, the act whose effect it ends. */
  readonly ends?: number
}
