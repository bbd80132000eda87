import type { Millis } from '../base/units.ts'
import { labOf, SPEC } from '../contract/derive.ts'
import { readAccruedHarm, readPendingHarm } from '../contract/system/harm.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { readProbe, startRun } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Replay, Variant } from '../system/analysis/judge/causes.ts'
import type { Execution } from './execution.ts'
import type { RunRequest } from './request.ts'

/** The replays for a story's causes have at most this many events, so that they take seconds. */
const MAX_EVENTS = 10_000_000
/** A replay is given up once it has this multiple of the run's events, and this many more. */
const MAX_GROWTH = { factor: 3, events: 100_000 }

/** The times between which the harm of a period is measured. */
export interface Window {
  readonly from: Millis
  readonly to: Millis
}

/** Replays variants of a run that had `events` events. One replay serves all windows, which are in time order. */
export function createReplays(
  { lab: original, shared: { scenario } }: RunRequest,
  execution: Execution,
  windows: readonly Window[],
  events: number,
  maxEvents = MAX_EVENTS,
): (window: number) => Replay {
  const { workloads } = requireSystem(original).faultResponse(scenario.params)
  const known = new Map<string, readonly number[]>()
  let left = maxEvents

  function* measure({ acts, set }: Variant): Resumable<readonly number[]> {
    // A variant with another text brings all of its parameters.
    const params = SPEC in set ? set : { ...scenario.params, ...set }
    const lab = labOf(original, params)
    const run = startRun(lab, { ...scenario, acts, params })
    const read = (probe: string): number => readProbe(lab, run, probe)
    const limit = Math.min(left, MAX_GROWTH.factor * events + MAX_GROWTH.events)
    function* reach(time: Millis): Resumable<boolean> {
      for (;;) {
        const ended = run.advance({ time, event: limit }, execution.budget)
        if (ended !== 'behind') return ended === 'arrived' && run.number < limit
        if (yield) return false
      }
    }
    const harms: number[] = []
    for (const { from, to } of windows) {
      const before = (yield* reach(from)) ? readAccruedHarm(workloads, read) : NaN
      if (Number.isNaN(before) || !(yield* reach(to))) break
      harms.push(readAccruedHarm(workloads, read) - before + readPendingHarm(read))
    }
    left -= run.number
    return harms
  }

  return (window) => async (variants) => {
    const harms: number[] = []
    for (const variant of variants) {
      const key = JSON.stringify(variant)
      if (!known.has(key) && events <= left && !execution.isOverdue())
        known.set(key, await execution.drive(measure(variant)))
      harms.push(known.get(key)?.[window] ?? NaN)
    }
    return harms
  }
}
