import { setTimeout } from 'node:timers/promises'
import { type Check, type CheckOutcome, executeCheck } from './answers/judge.ts'
import { POLL_INTERVAL, WorkerTeam } from './batch.ts'
import type { Execution } from './execution.ts'
import { claimRun, shareWork } from './worker-protocol.ts'

/** Executes checks on the calling thread and, if they turn out to be long, on worker threads too. */
export async function executeChecks(
  checks: readonly Check[],
  execution: Execution,
): Promise<ReadonlyMap<number, CheckOutcome>> {
  const work = { ...shareWork(checks.length), checks }
  const outcomes = new Map<number, CheckOutcome>()
  const team = new WorkerTeam('joinChecks', work, outcomes, execution.jobs - 1)
  let counted = 0
  execution.plan(checks.length)
  try {
    while (counted < checks.length) {
      const run = claimRun(work)
      if (run !== undefined) outcomes.set(run, await executeCheck(checks, run))
      team.growIfWorthwhile()
      await execution.pause(run === undefined ? setTimeout(POLL_INTERVAL) : undefined)
      team.throwIfFailed()
      for (; counted < outcomes.size; counted += 1) execution.completeRun()
    }
    return outcomes
  } finally {
    await team.stop()
  }
}
