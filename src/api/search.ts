import type { AnyLab } from '../contract/lab.ts'
import type { Sweep, SweepRunResult } from '../scenario/sweep/sweep.ts'
import { runBatch } from './batch.ts'
import type { Execution } from './execution.ts'
import { countRuns } from './worker-protocol.ts'

class OutOfTime extends Error {}

type Runner = (sweep: Sweep, onRun?: () => void) => Promise<readonly SweepRunResult[]>

/** Executes a search that consists of several sweeps. Returns undefined if the time limit ends it. */
export async function runSearch<Result>(
  lab: AnyLab,
  execution: Execution,
  search: (runSweep: Runner) => Promise<Result>,
): Promise<Result | undefined> {
  try {
    return await search(async (sweep, onRun) => {
      const results = await runBatch(lab, sweep, execution)
      if (results.length < countRuns(sweep)) throw new OutOfTime()
      for (const _ of results) onRun?.()
      return results
    })
  } catch (error) {
    if (error instanceof OutOfTime) return undefined
    throw error
  }
}
