import type { Millis } from '../../src/base/units.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { defaults, type Params } from '../../src/contract/param.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { toIntervention } from '../../src/scenario/run.ts'
import type { Model } from '../../src/sim/model.ts'
import { Simulation } from '../../src/sim/simulation.ts'

/** Runs of a lab for its tests, with the types of its model. Settings are the lab's defaults but for `set`. */
export function runnerOf<Values, World, Event, Stream extends string>(
  lab: AnyLab,
  model: Model<Values, World, Event, Stream>,
) {
  type Run = Simulation<Values, World, Event, Stream>

  /** A run that has not begun. */
  function begin(set: Partial<Values>, acts: readonly PlannedAct[] = [], seed = 1): Run {
    const params = { ...defaults(lab.params as Params), ...set } as Values
    const run = new Simulation({ model, params, seed, parts: lab.partRegistry.names.length })
    run.plan(acts.map((act) => ({ at: act.at, ...toIntervention(lab, act) }) as never))
    return run
  }

  /** A run played up to and including `until`. */
  function play(until: Millis, ...setup: Parameters<typeof begin>): Run {
    const run = begin(...setup)
    run.advance({ time: until, event: Infinity })
    return run
  }

  /** How often a part was taken; NaN when the lab has no such part. */
  const taken = (run: Run, part: string): number => run.tally.counts[lab.partRegistry.names.indexOf(part)] ?? NaN

  return { begin, play, taken }
}
