import type { SymptomKey } from '../../../../state/routing/symptom-routes.ts'

/** A symptom page or a lab id. */
type Topic = `why/${SymptomKey}` | (string & {})

/**
 * Comma-separated phrases by topic. A phrase matches if the query has all of its words close together, in any order and
 * inflection. `a|b` accepts either word. Omit the variable parts of a log message.
 */
export type Phrases = Readonly<Partial<Record<Topic, string>>>

/** What users of a real system paste into search. */
export interface System {
  /** Comma-separated product names. In a sentence they support the topics of this system. */
  readonly names: string
  readonly messages?: Phrases
  /** Alert and metric names. */
  readonly alerts?: Phrases
  /** Comma-separated configuration keys by `lab/parameter`. Keys in a parameter's help text are found without this. */
  readonly keys?: Readonly<Record<string, string>>
}
