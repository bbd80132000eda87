import type { Millis } from '../../../base/units.ts'
import type { ParamValues } from '../../../contract/param.ts'
import type { Study } from '../../../scenario/scenario.ts'
import type { Tuning } from '../../../scenario/tune/tuning.ts'

export type EditedRun = 'first' | 'second'

/** The run that Play shows beside the current one. */
export type Comparison =
  | { readonly kind: 'none' | 'without' }
  /** Run B has these overrides from time 0. */
  | { readonly kind: 'settings'; readonly overrides: ParamValues; readonly editing: EditedRun }
  | TuningComparison

/** The current run is the After run. The way back to the user's own is part of every undo step and saved run. */
export interface TuningComparison {
  readonly kind: 'tuning'
  readonly tuning: Tuning
  /** The user's run as a link or file, while the After run shows another incident. */
  readonly ownRun?: string | undefined
  /** How far the user's run had been played. */
  readonly furthest?: Millis | undefined
}

export const NO_COMPARISON: Comparison = { kind: 'none' }

/** Reads the comparison of a link or file. */
export function readComparison({ versus, without, tuning }: Study): Comparison {
  if (versus && tuning) return { kind: 'tuning', tuning: { before: versus, setting: tuning } }
  if (versus) return { kind: 'settings', overrides: versus, editing: 'second' }
  return without ? { kind: 'without' } : NO_COMPARISON
}

export function toLinkFields(comparison: Comparison): Study {
  if (comparison.kind === 'tuning') return { versus: comparison.tuning.before, tuning: comparison.tuning.setting }
  if (comparison.kind === 'settings') return { versus: comparison.overrides }
  return comparison.kind === 'without' ? { without: true } : {}
}
