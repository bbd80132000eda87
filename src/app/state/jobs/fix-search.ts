import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { FixReport } from '../../../system/analysis/fixes/report.ts'
import { type FixOptions, searchFixes } from '../../../system/analysis/fixes/search.ts'
import { startSearch } from './search-job.ts'

export interface FixSearchState {
  /** What was searched, to tell whether the report still describes the current run. */
  readonly scenario: Scenario | undefined
  /** Updated after every run. Fixes appear one by one. */
  readonly report: FixReport | undefined
  readonly running: boolean
  /** Wall-clock time from the start to the latest report. */
  readonly elapsed: Millis
  readonly failure: string | undefined
  readonly start: (lab: AnyLab, scenario: Scenario, options?: Pick<FixOptions, 'seeds' | 'until' | 'fixed'>) => void
  /** Stops the workers and retains the report so far. */
  readonly cancel: () => void
}

/** Runs one search for fixes at a time, with one worker per core. */
export const useFixSearch = create<FixSearchState>()((set, get) => ({
  scenario: undefined,
  report: undefined,
  running: false,
  elapsed: 0,
  failure: undefined,
  cancel: () => undefined,
  start(lab, scenario, options) {
    get().cancel()
    const startedAt = performance.now()
    set({ scenario, report: undefined, running: true, failure: undefined })
    const cancel = startSearch<FixReport, FixReport>(
      ({ onProgress, pause, runSweep }) =>
        searchFixes(lab, scenario, runSweep, { ...options, screen: true, onUpdate: onProgress, pause }),
      (report) => set({ report, elapsed: performance.now() - startedAt }),
      ({ failure }) => set({ running: false, failure }),
    )
    set({ cancel })
  },
}))
