/** What a probe's value says about a run. A passed goal is checked for whatever this leaves out. */
export interface ProbeScope {
  /**
   * - `now`: the present, or a sliding window.
   * - `latest`: the latest of several occurrences, such as incidents or rumors.
   * - `run`: a ratio, mean, percentile or peak of the whole run.
   * - `total`: a sum of failures, or of the mechanism's responses.
   * - `usage`: a sum that also grows in health, such as requests, cost or elapsed time.
   */
  readonly covers: 'now' | 'latest' | 'run' | 'total' | 'usage'
  /** An act, such as a change of settings, can start the measurement again. */
  readonly resets?: true
  /** The nearest probe that covers the whole run. */
  readonly wholeRun?: string
  /** The probe of the outcomes that this one leaves out. A system may lack it. */
  readonly omits?: string
  /** The probe that counts those outcomes too. */
  readonly combined?: string
  /** For a percentile that omits outcomes: its rank from 0 to 1, and the probe that counts its samples. */
  readonly percentile?: { readonly rank: number; readonly of: string }
}
