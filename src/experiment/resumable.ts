import type { Millis } from '../base/units.ts'
import type { Budget } from '../sim/budget.ts'
import type { AnySimulation } from '../sim/simulation.ts'

/** Work that yields whenever its budget expires. Resume it with `false` to continue, or with `true` to end it early. */
export type Resumable<Result> = Generator<void, Result, boolean>

/** Runs the work until it finishes or its budget expires. */
export function runWithinBudget<Result>(work: Resumable<Result>): Result {
  for (;;) {
    const step = work.next(true)
    if (step.done) return step.value
  }
}

/** Advances a run to a time or a resource limit. Returns false if it was ended early. */
export function* advanceResumably(run: AnySimulation, time: Millis, budget?: Budget): Resumable<boolean> {
  while (run.advance({ time, event: Infinity }, budget) === 'behind') if (yield) return false
  return true
}
