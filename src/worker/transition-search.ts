import type { Millis } from '../base/units.ts'
import type { Budget } from '../sim/budget.ts'
import type { Position } from '../sim/model.ts'
import type { Simulation } from '../sim/simulation.ts'
import type { Timeline } from '../sim/timeline.ts'

/** The search for the next transition ends after this much virtual time. */
const MAX_LOOKAHEAD_TIME: Millis = 3_600_000
/** It also ends after this many events, so that a search that finds nothing takes less than a second. */
const MAX_LOOKAHEAD_EVENTS = 300_000

type AnyTimeline = Timeline<unknown, unknown, unknown>
type AnySimulation = Simulation<unknown, unknown, unknown>

/** Searches run on a copy of the simulation, so they never move the run. They yield their progress from 0 to 1. */
type Search<Result> = Generator<number, Result>

/** Returns the position just after the next event that takes one of `parts`, or else where the search ended. */
export function* findNextTransition(
  run: AnyTimeline,
  parts: readonly number[],
  budget: Budget,
): Search<{ readonly found: boolean; readonly position: Position }> {
  const from = run.simulation.position
  const copy = yield* copyAt(run, from.event, budget)
  const wanted = new Set(parts)
  let found = false
  copy.observer = {
    onPart(part: number): void {
      if (!wanted.has(part)) return
      found = true
      copy.stop()
    },
  }
  const last = { time: from.time + MAX_LOOKAHEAD_TIME, event: from.event + MAX_LOOKAHEAD_EVENTS }
  while (copy.advance(last, budget) === 'behind') {
    yield Math.max((copy.now - from.time) / MAX_LOOKAHEAD_TIME, (copy.number - from.event) / MAX_LOOKAHEAD_EVENTS)
  }
  // Stepping to a failure of the user's code reports it.
  return { found: found || copy.halted !== undefined, position: copy.position }
}

/** Returns the position just after the latest event before the run's position that took one of `parts`, if any. */
export function* findPreviousTransition(
  run: AnyTimeline,
  parts: readonly number[],
  budget: Budget,
): Search<Position | undefined> {
  const { time, event } = run.simulation.position
  const latest = findLatest(run.simulation, parts)
  const isHere = latest?.event === event && latest.time === time
  return isHere ? findLatest(yield* copyAt(run, event - 1, budget), parts) : latest
}

function findLatest({ tally }: AnySimulation, parts: readonly number[]): Position | undefined {
  let latest: Position | undefined
  for (const part of parts) {
    const event = tally.lastEvent[part] ?? 0
    if (event > (latest?.event ?? 0)) latest = { time: tally.lastTime[part] ?? 0, event }
  }
  return latest
}

function* copyAt(run: AnyTimeline, event: number, budget: Budget): Search<AnySimulation> {
  const copy = run.replay(event)
  while (copy.advance({ time: run.simulation.now, event }, budget) === 'behind') yield 0
  return copy
}
