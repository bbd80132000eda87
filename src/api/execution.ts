import { availableParallelism } from 'node:os'
import { setImmediate } from 'node:timers/promises'
import type { Millis } from '../base/units.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Budget } from '../sim/budget.ts'
import type { ExecutionOptions } from './types.ts'

/** The wall-clock time after which simulation pauses to let timers, signals and worker messages through. */
const SLICE: Millis = 20
export const MAX_JOBS = 256

/** Runs one call's simulations on the calling thread in short slices, and tracks its progress and time limit. */
export class Execution {
  readonly jobs: number
  /** Give this to work that is passed to `drive`. */
  readonly budget: Required<Budget> = {
    events: Infinity,
    expired: () => performance.now() >= this.#sliceEnd || this.isOverdue(),
  }
  readonly isOverdue: () => boolean
  readonly #options: ExecutionOptions
  #sliceEnd = performance.now() + SLICE
  #completed = 0
  #total = 0

  /** Once `isOverdue` returns true, work ends early with partial results. An aborted signal throws instead. */
  constructor(options: ExecutionOptions, isOverdue = () => false) {
    options.signal?.throwIfAborted()
    this.jobs = options.jobs ?? availableParallelism()
    this.isOverdue = isOverdue
    this.#options = options
  }

  /** Announces the number of runs in the whole call. */
  plan(runs: number): void {
    this.#total = runs
    this.#report()
  }

  /** Ends a call that needed fewer runs than it announced. */
  finish(): void {
    if (this.#total > this.#completed) this.plan(this.#completed)
  }

  completeRun(): void {
    this.#completed += 1
    this.#report()
  }

  /** Runs work to its end. `fraction` returns how much of the current run is done. */
  async drive<Result>(work: Resumable<Result>, fraction?: () => number): Promise<Result> {
    for (let step = work.next(false); ; step = work.next(this.isOverdue())) {
      // Work that ends within its first slice never pauses.
      this.#options.signal?.throwIfAborted()
      if (fraction && !step.done) this.#report(fraction())
      if (performance.now() >= this.#sliceEnd) await this.pause()
      if (step.done) return step.value
    }
  }

  /** Waits for one turn of the event loop, or for the given promise. Throws if the call was aborted. */
  async pause(until: Promise<unknown> = setImmediate()): Promise<void> {
    await until
    this.#options.signal?.throwIfAborted()
    this.#sliceEnd = performance.now() + SLICE
  }

  #report(fraction = 0): void {
    this.#options.onProgress?.({ completed: this.#completed + fraction, total: Math.max(this.#total, this.#completed) })
    this.#options.signal?.throwIfAborted()
  }
}
