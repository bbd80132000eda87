import type { ExecutionOptions, Fix, IncidentOutcome, ScenarioOptions } from './types.ts'
import type { BreakingPoint, Weakness } from './weakness-types.ts'

export interface ReviewOptions extends Pick<ScenarioOptions, 'set' | 'onWarning'>, ExecutionOptions {
  readonly seed?: number | undefined
  /** The playground's address, for the replay links. Default: `http://localhost:4173/`. */
  readonly site?: string | undefined
}

/** A weakness, with a fix for its worst fault. */
export interface Risk extends Weakness {
  /** The length of the runs, and the outcome without the fix. */
  readonly until: number
  readonly incident: IncidentOutcome
  /** Absent if nothing that was tried helps. */
  readonly fix?: Fix
  /** The runs without and with the fix, at the worst moment. A link is absent if it would be too long. */
  readonly links: { readonly before?: string; readonly after?: string }
}

/** What `setpoint-sim --review --json` prints. */
export interface ReviewResult {
  readonly lab: string
  readonly semantics: number
  readonly markdown: string
  readonly breakingPoints: readonly BreakingPoint[]
  /** At most five. */
  readonly risks: readonly Risk[]
}
