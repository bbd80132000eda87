import workerpool from 'workerpool'
import { loadSandboxFor } from '../contract/design/code-slot.ts'
import { measureRun } from '../experiment/sweep.ts'
import { loadLab } from '../labs/catalog.ts'
import { type Check, executeCheck } from './answers/judge.ts'
import { claimRun, type RunOutcome, type SharedBatch, type SharedWork } from './worker-protocol.ts'

// The entry point of a worker thread.

/** Executes unclaimed runs until none are left, and emits the outcome of each. */
async function joinBatch(batch: SharedBatch): Promise<void> {
  const lab = await loadLab(batch.lab)
  if (!lab) throw new Error(`Unknown lab ${batch.lab}`)
  await loadSandboxFor([lab], batch.sweep)
  for (let run = claimRun(batch); run !== undefined; run = claimRun(batch)) {
    let outcome: RunOutcome
    try {
      outcome = measureRun(lab, batch.sweep, run)
    } catch (error) {
      outcome = { run, error }
    }
    workerpool.workerEmit(outcome)
  }
}

/** Does the same for checks of answers. */
async function joinChecks(work: SharedWork & { readonly checks: readonly Check[] }): Promise<void> {
  for (let run = claimRun(work); run !== undefined; run = claimRun(work))
    workerpool.workerEmit(await executeCheck(work.checks, run))
}

workerpool.worker({ joinBatch, joinChecks })
