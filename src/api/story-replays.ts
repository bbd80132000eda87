// Replays a system from the builder with something changed, and measures the harm to each workload over several
// periods. The changed system can have other services, so unlike a lab's replay (`explain/replays.ts`) it is compiled
// again and shares no checkpoint with the original run.

import type { Millis } from '../base/units.ts'
import { labOf, SPEC } from '../contract/derive.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { WorkSource } from '../contract/system/fault-response.ts'
import { readAccruedHarm, readPendingHarm } from '../contract/system/harm.ts'
import { requireSystem } from '../contract/system/lab.ts'
import { readProbe, startRun } from '../experiment/condition.ts'
import type { Resumable } from '../experiment/resumable.ts'
import type { Budget } from '../sim/budget.ts'
import type { Position } from '../sim/model.ts'
import type { AnySimulation } from '../sim/simulation.ts'
import type { Replay, Variant } from '../system/analysis/evaluation/causes.ts'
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

/** The most events for the replay of a run that had `events` events. */
export const limitReplay = (events: number): number => MAX_GROWTH.factor * events + MAX_GROWTH.events

/** Advances a run to the target's time. Returns false if the target's event or another limit stopped it before. */
export function* reachWithin(run: AnySimulation, target: Position, budget: Budget): Resumable<boolean> {
  for (;;) {
    const ended = run.advance(target, budget)
    if (ended !== 'behind') return ended === 'arrived' && run.number < target.event
    if (yield) return false
  }
}

/** The run of one variant, which stops after `maxEvents` events. */
export class VariantRun {
  readonly lab: AnyLab
  readonly run: AnySimulation
  readonly #workloads: readonly WorkSource[]
  readonly #maxEvents: number

  constructor({ lab, shared: { scenario } }: RunRequest, { acts, set }: Variant, maxEvents: number) {
    // A variant with another text brings all of its parameters.
    const params = SPEC in set ? set : { ...scenario.params, ...set }
    this.lab = labOf(lab, params)
    this.run = startRun(this.lab, { ...scenario, acts, params })
    this.run.isMeasuredOnly = true
    this.#workloads = requireSystem(lab).faultResponse(scenario.params).workloads
    this.#maxEvents = maxEvents
  }

  reach(time: Millis, budget: Budget): Resumable<boolean> {
    return reachWithin(this.run, { time, event: this.#maxEvents }, budget)
  }

  get accruedHarm(): number {
    return readAccruedHarm(this.#workloads, (probe) => readProbe(this.lab, this.run, probe))
  }

  /** Includes the harm that is still under way. */
  get totalHarm(): number {
    return this.accruedHarm + readPendingHarm((probe) => readProbe(this.lab, this.run, probe))
  }
}

/** Replays variants of a run that had `events` events. One replay serves all windows, which are in time order. */
export function createReplays(
  request: RunRequest,
  execution: Execution,
  windows: readonly Window[],
  events: number,
  maxEvents = MAX_EVENTS,
): (window: number) => Replay {
  const known = new Map<string, readonly number[]>()
  let left = maxEvents

  function* measure(variant: Variant): Resumable<readonly number[]> {
    const replay = new VariantRun(request, variant, Math.min(left, limitReplay(events)))
    const harms: number[] = []
    for (const { from, to } of windows) {
      if (!(yield* replay.reach(from, execution.budget))) break
      const before = replay.accruedHarm
      if (!(yield* replay.reach(to, execution.budget))) break
      harms.push(replay.totalHarm - before)
    }
    left -= replay.run.number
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
