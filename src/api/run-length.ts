import { formatDuration, type Millis } from '../base/units.ts'
import type { AnyLab } from '../contract/lab.ts'
import { affordableDuration } from '../experiment/affordable.ts'
import type { Resumable } from '../experiment/resumable.ts'
import { longestWideDuration, neededRunLength } from '../scenario/run-length.ts'
import type { Scenario } from '../scenario/scenario.ts'
import type { Budget } from '../sim/budget.ts'

/** A run whose length the user did not choose has about this many events at most, so that it takes seconds. */
const MAX_EVENTS = 5_000_000

interface FittedLength {
  /** The length that the settings need and that is affordable, or 0 if they need no special length. */
  readonly needed: Millis
  /** The default end time. */
  readonly until: Millis
  readonly notices: readonly string[]
}

/** Extends the default end time for durations beyond their sliders, and says if the run is still too short. */
export function* fitRunLength(
  lab: AnyLab,
  scenario: Scenario,
  usual: Millis,
  untilOption: string,
  budget?: Budget,
): Resumable<FittedLength> {
  const longest = longestWideDuration(lab, scenario.params)
  const wanted = neededRunLength(lab, scenario.params)
  if (!longest || wanted <= usual) return { needed: wanted, until: usual, notices: [] }
  const affordable = (yield* affordableDuration(lab, scenario, wanted, MAX_EVENTS, budget)) ?? 0
  const until = affordable === wanted ? wanted : Math.max(1, Math.floor(affordable / usual)) * usual
  const setting = `${longest.name} is ${formatDuration(longest.value)}`
  const notice =
    until === wanted
      ? `The run was extended to ${formatDuration(until)} because ${setting}. Use ${untilOption} to change it.`
      : `${setting}, but at this load the run was extended only to ${formatDuration(until)}. Use ${untilOption} for a longer run.`
  return { needed: until, until, notices: [notice] }
}
