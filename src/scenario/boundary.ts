// Finds where, in a list of values ordered from mild to severe, simulations stop passing and start failing. Each value
// can be simulated several times. The caller runs the simulations, and this module refers to them only by index.

import type { Outcome } from '../contract/breaking-point.ts'

/** A generator that yields now and then, so that its caller can report progress or await the yielded value. */
export type Work<Result, Pause = void> = Generator<Pause, Result>

/** Runs one simulation and returns its outcome. `value` indexes the tested values, and `testRun` the repetitions. */
type PlayTestRun<Pause = void> = (value: number, testRun: number) => Work<Outcome, Pause>

/** The values to search, and the order in which to try them. */
interface Scan {
  /** How many values there are to search. */
  readonly values: number
  /** The index of the value to try first. Defaults to the mildest. */
  readonly first?: number
  /** How many values to advance at a time until one fails. If omitted, the search uses bisection throughout. */
  readonly stride?: number | undefined
}

/** Where simulations turn from passing to failing, as indices into a list of values ordered from mild to severe. */
interface Boundary {
  /** The index of the last value before the first failure, at which every run passed. Undefined if there is none. */
  readonly holds: number | undefined
  /** The index of the first value, past the passing ones, at which every run failed. Undefined if there is none. */
  readonly breaks: number | undefined
  /**
   * Set if no value failed in every run: the indices of the first value that did not always pass, and of a run that did
   * not pass there.
   */
  readonly sometimes?: { readonly value: number; readonly testRun: number }
}

/**
 * Returns the first whole number above `low` that `fails`, or `high` if none below that does. It climbs from `first` by
 * `stride` until a number fails, and then bisects. By default, it bisects from the start.
 */
export function* findFirstFailing<Pause>(
  fails: (value: number) => Work<boolean, Pause>,
  low: number,
  high: number,
  { first = Math.ceil((low + high) / 2), stride }: Partial<Scan> = {},
): Work<number, Pause> {
  let passing = low
  let failing = high
  for (let next = first; failing - passing > 1;) {
    if (yield* fails(next)) failing = next
    else passing = next
    const isClimbing = stride !== undefined && failing === high
    next = isClimbing ? Math.min(high - 1, passing + stride) : Math.ceil((passing + failing) / 2)
  }
  return failing
}

/**
 * Finds the last value at which every simulation passes, and the first at which every one fails. `testRuns` is the
 * number of repetitions that must agree. The search can ask for the same run twice, so `play` should cache outcomes.
 */
export function* findBoundary<Pause>(play: PlayTestRun<Pause>, scan: Scan, testRuns: number): Work<Boundary, Pause> {
  const { first = 0, stride, values } = scan
  const order = Array.from({ length: testRuns }, (_, testRun) => testRun)

  /**
   * Returns the index of a repetition whose outcome at this value is not `wanted`, or undefined if there is none. That
   * repetition is tried first next time, because it is likely to differ again.
   */
  function* findException(value: number, wanted: Outcome): Work<number | undefined, Pause> {
    for (const [place, testRun] of order.entries()) {
      if ((yield* play(value, testRun)) === wanted) continue
      order.unshift(...order.splice(place, 1))
      return testRun
    }
    return undefined
  }
  function* failsFirstRun(value: number): Work<boolean, Pause> {
    return (yield* play(value, 0)) !== 'held'
  }
  function* breaksEveryRun(value: number): Work<boolean, Pause> {
    return (yield* findException(value, 'broke')) === undefined
  }

  let failing = { value: yield* findFirstFailing(failsFirstRun, -1, values, { first, stride }), testRun: 0 }
  while (failing.value > 0) {
    const testRun = yield* findException(failing.value - 1, 'held')
    if (testRun === undefined) break
    failing = { value: failing.value - 1, testRun }
  }
  const holds = failing.value > 0 ? failing.value - 1 : undefined
  // Keep the result consistent with the outcome of the first value tried, which can be the user's own setting.
  const isFirstBroken = first >= failing.value && (yield* breaksEveryRun(first))
  const low = isFirstBroken ? failing.value - 1 : Math.max(first, failing.value - 1)
  // With several repetitions, advance one value at a time: one passing run shows that a value does not always fail, but
  // showing that it does takes every repetition.
  const climb = { first: low + 1, stride: testRuns > 1 ? 1 : stride }
  const breaks = yield* findFirstFailing(breaksEveryRun, low, isFirstBroken ? first : values, climb)
  if (breaks < values) return { holds, breaks }
  return { holds, breaks: undefined, ...(failing.value < values && { sometimes: failing }) }
}

/** Like `findBoundary`, for values that are each judged once by an asynchronous function. */
export async function awaitBoundary(judge: (value: number) => Promise<Outcome>, scan: Scan): Promise<Boundary> {
  const outcomes = new Map<number, Outcome>()
  function* play(value: number): Work<Outcome, number> {
    if (!outcomes.has(value)) yield value
    return outcomes.get(value)!
  }
  const search = findBoundary(play, scan, 1)
  for (let step = search.next(); ; step = search.next()) {
    if (step.done) return step.value
    outcomes.set(step.value, await judge(step.value))
  }
}

/** How many simulations estimate the failure rate of a value between the always-passing and the always-failing one. */
export const COUNTED_RUNS = 16

/**
 * Bisects between the index of a passing value (`holds`) and that of a failing one (`breaks`) for the value at which
 * about half of the simulations fail. Returns its index and failure count, or undefined if none lies between them.
 */
export function* findMiddle(
  play: PlayTestRun,
  holds: number,
  breaks: number,
): Work<{ readonly value: number; readonly failed: number } | undefined> {
  const tried: { readonly value: number; readonly failed: number }[] = []
  function* failsHalf(value: number): Work<boolean> {
    let failed = 0
    for (let run = 0; run < COUNTED_RUNS; run += 1) if ((yield* play(value, run)) === 'broke') failed += 1
    tried.push({ value, failed })
    return failed >= COUNTED_RUNS / 2
  }
  yield* findFirstFailing(failsHalf, holds, breaks)
  const distance = (failed: number): number => Math.abs(failed - COUNTED_RUNS / 2)
  return tried.sort((a, b) => distance(a.failed) - distance(b.failed))[0]
}
