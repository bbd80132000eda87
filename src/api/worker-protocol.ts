import type { Sweep, SweepRunResult } from '../scenario/sweep/sweep.ts'

/** Numbered runs that several threads work on. */
export interface SharedWork {
  readonly total: number
  /** The next unclaimed run, in shared memory, so that no thread waits for another to hand out work. */
  readonly next: Int32Array
}

export interface SharedBatch extends SharedWork {
  readonly lab: string
  readonly sweep: Sweep
}

/** A run's result, or the exception that its model threw. */
export type RunOutcome = SweepRunResult | { readonly run: number; readonly error: unknown }

export const countRuns = ({ cells, scenarios }: Sweep): number => cells.length * scenarios.length

export const shareWork = (total: number): SharedWork => ({ total, next: new Int32Array(new SharedArrayBuffer(4)) })

/** Takes the next run for this thread. Returns undefined if all are taken. */
export function claimRun({ total, next }: SharedWork): number | undefined {
  const run = Atomics.add(next, 0, 1)
  return run < total ? run : undefined
}
