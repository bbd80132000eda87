import { readingTime } from '../base/reading-time.ts'
import { formatReason, valuesByName } from '../contract/display/text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Params } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import type { RunState } from '../contract/run-state.ts'
import { type AnySimulation, VALUES_PER_PART } from '../sim/simulation.ts'

/** Creates the read-only run state that captions and evidence use. */
export function createRunState(
  lab: AnyLab,
  simulation: AnySimulation,
  now = simulation.now,
): RunState<Params, unknown> {
  const { tally } = simulation
  const numbers = (part: number) => valuesByName(lab.partRegistry.texts[part]!, tally.numbers, part * VALUES_PER_PART)
  const eventOf = (part: number): number => (tally.counts[part] ? (tally.lastEvent[part] ?? 0) : -1)
  return {
    world: simulation.world,
    params: simulation.params,
    now,
    count: (part) => tally.counts[part] ?? 0,
    last: (part) => tally.lastTime[part] ?? NaN,
    numbers: numbers,
    tell: ({ part, recorded }) => formatReason(lab, part, recorded, simulation.params),
    untilRead: (caption, time) => (now - time < readingTime(caption.text) * playSpeedOf(lab) ? caption : undefined),
    latest(...parts) {
      const part = parts.reduce((newest, each) => (eventOf(each) > eventOf(newest) ? each : newest), -1)
      if (part < 0) return undefined
      const recorded = [...tally.numbers.subarray(part * VALUES_PER_PART, (part + 1) * VALUES_PER_PART)]
      // biome-ignore lint/plugin: The parts that the caller passes determine the names of the values.
      return { part, event: eventOf(part), time: tally.lastTime[part]!, values: numbers(part), recorded } as never
    },
  }
}
