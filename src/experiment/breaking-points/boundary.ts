// Finds the two values of a breaking point. It knows values and trials only by their index, and runs nothing itself.

import type { Outcome } from '../../contract/breaking-point.ts'

/** Work that yields now and then, so that its caller can report progress. */
export type Work<Result> = Generator<void, Result>

/** Plays one trial at one value. */
export type Judge = (value: number, trial: number) => Work<Outcome>

/** Indices of values, which are ordered from mild to harsh. */
export interface Boundary {
  /** The last before the first failure, at which every trial held. Undefined if there is none. */
  readonly holds: number | undefined
  /** The first after that at which every trial broke. Undefined if there is none. */
  readonly breaks: number | undefined
  /** Without `breaks`: the first value after `holds`, and a trial that did not hold there. */
  readonly sometimes?: { readonly value: number; readonly trial: number }
}

/** The first pass tries every third value, so that it finds the first of several bands of failure. */
const STRIDE = 3

function* findFirstFailure(judge: Judge, values: number): Work<number> {
  for (let value = 0; value < values; value += STRIDE) if ((yield* judge(value, 0)) !== 'held') return value
  return values
}

export function* findBoundary(judge: Judge, values: number, trials: number): Work<Boundary> {
  const order = Array.from({ length: trials }, (_, trial) => trial)

  /** Returns a trial with another outcome, if there is one. It is tried first next time, as it is likely to differ again. */
  function* findException(value: number, wanted: Outcome): Work<number | undefined> {
    for (const [place, trial] of order.entries()) {
      if ((yield* judge(value, trial)) === wanted) continue
      order.unshift(...order.splice(place, 1))
      return trial
    }
    return undefined
  }

  let failing = { value: yield* findFirstFailure(judge, values), trial: 0 }
  while (failing.value > 0) {
    const trial = yield* findException(failing.value - 1, 'held')
    if (trial === undefined) break
    failing = { value: failing.value - 1, trial }
  }
  const holds = failing.value > 0 ? failing.value - 1 : undefined
  for (let value = failing.value; value < values; value += 1)
    if ((yield* findException(value, 'broke')) === undefined) return { holds, breaks: value }
  return { holds, breaks: undefined, ...(failing.value < values && { sometimes: failing }) }
}
