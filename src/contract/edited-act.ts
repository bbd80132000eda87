import type { PlannedAct } from './preset.ts'

/** An act of an edited scenario. The indices refer to the scenario's acts before the edit. */
export interface EditedAct {
  readonly act: PlannedAct
  /** The act that this one was. Absent if the edit added it. */
  readonly origin?: number
  /** For an ending that the edit added, the act whose effect it ends. */
  readonly ends?: number
}
