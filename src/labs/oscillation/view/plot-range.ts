import type { Millis } from '../../../base/units.ts'
import type { RunPlotData } from './data.ts'

/** Leaves out the samples before `start`, so that a run shares the time axis of one with a shorter plot. */
export function startPlotAt(run: RunPlotData, start: Millis): RunPlotData {
  const skipped = Math.min(Math.round((start - run.from) / run.every), run.ready.length - 1)
  if (skipped <= 0) return run
  const from = run.from + skipped * run.every
  return { ...run, from, needed: run.needed.slice(skipped), ready: run.ready.slice(skipped) }
}
