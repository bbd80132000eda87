import { create } from 'zustand'
import type { Millis } from '../../../base/units.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Scenario } from '../../../scenario/scenario.ts'
import type { FixReport } from '../../../system/analysis/fixes/report.ts'
import { type FixOptions, searchFixes } from '../../../system/analysis/fixes/search.ts'
import type { SweepRunner } from '../../../system/analysis/judge/runs.ts'
import { keepIdleWorkersAlive } from '../../../worker/client.ts'
import { runSweepOnAllCores } from './sweep.ts'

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

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve))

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
    const controller = new AbortController()
    const { signal } = controller
    const startedAt = performance.now()
    const release = keepIdleWorkersAlive()
    function end(failure?: string): void {
      if (signal.aborted) return
      controller.abort()
      release()
      set({ running: false, failure })
    }
    function onUpdate(report: FixReport): void {
      if (!signal.aborted) set({ report, elapsed: performance.now() - startedAt })
    }
    const runSweep: SweepRunner = (sweep, onRun) => runSweepOnAllCores(sweep, onRun, signal)
    set({ scenario, report: undefined, running: true, failure: undefined, cancel: () => end() })
    searchFixes(lab, scenario, runSweep, { ...options, screen: true, onUpdate, pause }).then(
      () => end(),
      (failure: unknown) => end(failure instanceof Error ? failure.message : String(failure)),
    )
  },
}))
