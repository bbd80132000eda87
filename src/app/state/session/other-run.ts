import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import type { ComparisonSummary } from '../../../contract/display/comparison-text.ts'
import type { RunOutcome } from '../../../contract/without.ts'
import type { ResolvedRun } from '../../../scenario/other-run.ts'
import { type Session, useSession } from './session.ts'

/** The run beside the user's: that of a comparison, or a lesson's baseline. Empty unless it is shown. */
export const useOtherRun = create<Session>()(() => ({ ...useSession.getInitialState() }))

/** What both runs have come to at one instant. The table and the sentence read only this. */
export interface ComparisonResult {
  readonly time: Millis
  readonly own: RunOutcome
  readonly other: RunOutcome
  readonly account: ComparisonSummary
  /** Why the figures are not final. Empty if the incident is over. */
  readonly unfinished: string
}

export interface ComparisonState {
  readonly resolved?: ResolvedRun | undefined
  /** Absent until the other run has downside up. */
  readonly result?: ComparisonResult | undefined
  /** The key of the figure to chart for both runs. */
  readonly gain?: string | undefined
  /** The key of the figure that Tune's downside quotes. */
  readonly downside?: string | undefined
}

/** What is known of Play's comparison. `run/comparison-run.ts` keeps it up to date. */
export const useComparison = create<ComparisonState>()(() => ({}))

/** The word for the other run in legends and in the table. */
export function selectOtherName({ resolved }: ComparisonState): string | undefined {
  if (!resolved) return undefined
  return ['without', 'action'].includes(resolved.other.kind) ? 'without' : 'other run'
}
