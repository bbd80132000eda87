import { valuesByName } from '../contract/display/text.ts'
import type { AnyLab, RunState } from '../contract/lab.ts'
import { type Simulation, VALUES_PER_PART } from '../sim/simulation.ts'

/** Creates the read-only run state that captions and evidence use. */
export function createRunState(
  lab: AnyLab,
  simulation: Simulation<unknown, unknown, unknown>,
): RunState<never, unknown> {
  const { tally } = simulation
  return {
    world: simulation.world,
    params: simulation.params as never,
    now: simulation.now,
    count: (part) => tally.counts[part] ?? 0,
    last: (part) => tally.lastTime[part] ?? NaN,
    numbers: (part) => valuesByName(lab.partRegistry.texts[part]!, tally.numbers, part * VALUES_PER_PART),
  }
}
