import type { ExecutionOptions, Fix, IncidentOutcome, ScenarioOptions } from './types.ts'
import type { BreakingPoint, Weakness } from './weakness-types.ts'

export interface ReviewOptions extends Pick<ScenarioOptions, 'set' | 'onWarning'>, ExecutionOptions {
  readonly seed?: number | undefined
  /** The playground's address, for the replay links. Default: `http://localhost:4173/`. */
  readonly site?: string | undefined
  /** Receives the unfinished review as Markdown: at the start, when the risks are known, and after each fix. */
  readonly onProvisional?: ((markdown: string) => void) | undefined
}

/** A weakness, with a fix for its worst fault. */
export interface Risk extends Weakness {
  /** Its part of the review. Only those of `risks` are numbered there, and those of `questions` rest on a guess. */
  readonly section: 'risks' | 'checklist' | 'questions'
  /** The length of the runs, and the outcome without the fix. */
  readonly until: number
  readonly incident: IncidentOutcome
  /** Absent if nothing that was tried helps. */
  readonly fix?: Fix
  /** The runs without and with the fix, at the worst moment. A link is absent if it would be too long. */
  readonly links: { readonly before?: string; readonly after?: string }
}

/** An unknown that would decide a risk. */
export interface Question {
  /** Such as `timeout` or `capacity`. */
  readonly kind: string
  readonly text: string
  /** The guessed settings that answer it, with their values as written. Pass their keys in `set`. */
  readonly settings: readonly { readonly key: string; readonly label: string; readonly guess: string }[]
}

/** What `setpoint-sim --review --json` prints. */
export interface ReviewResult {
  readonly lab: string
  readonly semantics: number
  readonly markdown: string
  readonly breakingPoints: readonly BreakingPoint[]
  /** At most five weaknesses with the search for a fix: the numbered risks, and then those of the other parts. */
  readonly risks: readonly Risk[]
  /** What the files show at a glance. `kind` and `parts` are those of a weakness. */
  readonly checklist: readonly { readonly kind: string; readonly parts: readonly string[]; readonly text: string }[]
  readonly questions: readonly Question[]
}
