import type { Millis } from '../../../base/units.ts'
import type { Settings } from '../topology.ts'
import { durationText, mean, rounded, variation } from './statistics.ts'
import type { Call, Visit } from './visits.ts'

/** How a visit spent its time. */
export interface Timing {
  /** Self time: the duration outside any call, divided by the batch size for messages. NaN without a duration. */
  readonly own: Millis
  /** The time during which at least one call was in progress. */
  readonly waiting: Millis
  /** What `waiting` would be if all calls were sequential (`serial`) or all concurrent (`parallel`). */
  readonly serial: Millis
  readonly parallel: Millis
}

export interface Period {
  readonly from: Millis
  readonly to: Millis
}

/** The format's range. Below half of its minimum, service times count as constant. */
const MIN_VARIATION = 0.1
const MAX_VARIATION = 10

/**
 * Returns a call's start and end relative to the start of its visit. A span from another service is shifted to lie
 * within the visit, to compensate for clock skew.
 */
export function placeCall(visit: Visit, { span }: Call): Period {
  const offset = span.start - visit.start || 0
  const duration = span.duration || 0
  const from = span.service === visit.span.service ? offset : Math.max(0, Math.min(offset, visit.duration - duration))
  return { from: Math.max(0, from), to: Math.max(0, Math.min(visit.duration, from + duration)) }
}

export function timePeriods(periods: readonly Period[]): Omit<Timing, 'own'> {
  let waiting = 0
  let serial = 0
  let parallel = 0
  let reached = 0
  for (const { from, to } of periods.toSorted((a, b) => a.from - b.from)) {
    if (!(to > from)) continue
    waiting += Math.max(0, to - Math.max(from, reached))
    reached = Math.max(reached, to)
    serial += to - from
    parallel = Math.max(parallel, to - from)
  }
  return { waiting, serial, parallel }
}

export function timeVisit(visit: Visit): Timing {
  const { parallel, serial, waiting } = timePeriods(visit.calls.map((call) => placeCall(visit, call)))
  return { own: Math.max(0, visit.duration - waiting) / (visit.consumed.length || 1), waiting, serial, parallel }
}

/** Fits a service time to the own times of some visits. Returns no settings if none of them has a duration. */
export function fitServiceTime(timings: readonly Timing[], knownVariation?: number): Settings {
  const times = timings.map(({ own }) => own).filter((time) => time >= 0)
  if (times.length === 0) return {}
  const spread = knownVariation ?? variation(times)
  return {
    serviceTime: durationText(mean(times)),
    ...(spread < MIN_VARIATION / 2
      ? { distribution: 'constant' }
      : { distribution: 'lognormal', variation: rounded(Math.max(MIN_VARIATION, Math.min(spread, MAX_VARIATION))) }),
  }
}
