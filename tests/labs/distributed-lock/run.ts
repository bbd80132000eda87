import type { Millis } from '../../../src/base/units.ts'
import { defaults } from '../../../src/contract/param.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { distributedLock as lab } from '../../../src/labs/distributed-lock/lab.ts'
import type { LockWorld } from '../../../src/labs/distributed-lock/model/world.ts'
import type { LockParams } from '../../../src/labs/distributed-lock/params/index.ts'
import { simulationSetup, toInterventions } from '../../../src/scenario/run.ts'
import { presetScenario, type Scenario } from '../../../src/scenario/scenario.ts'
import { Simulation } from '../../../src/sim/simulation.ts'

/** A finished run of the lock lab, with helpers for assertions. */
export interface LockRun {
  readonly world: LockWorld
  readonly now: Millis
  /** Counts the occurrences of a transition or message. */
  readonly taken: (part: string) => number
  /** Keys of the invariants that do not hold at the end. */
  readonly broken: readonly string[]
  readonly params: LockParams
}

function runToEnd(scenario: Scenario, until: Millis): LockRun {
  const run = new Simulation(simulationSetup(lab as never, scenario))
  run.plan(toInterventions(lab as never, scenario))
  run.advance({ time: until, event: Infinity })
  const world = run.world as LockWorld
  const params = run.params as LockParams
  return {
    world,
    params,
    now: run.now,
    taken: (part) => run.tally.counts[lab.partRegistry.names.indexOf(part)] ?? 0,
    broken: lab.invariants.filter(({ holds }) => holds(world, params, run.now) === false).map(({ key }) => key),
  }
}

/** Runs the lab with these parameters and actions. */
export function runLab(
  set: Partial<LockParams>,
  acts: readonly PlannedAct[] = [],
  until: Millis = 20_000,
  seed = 1,
): LockRun {
  const params = { ...defaults(lab.params), ...set }
  return runToEnd({ lab: lab.id, semantics: lab.semantics, seed, params, acts }, until)
}

/** Runs a preset with optional parameter overrides. */
export function preset(key: string, until: Millis, set: Partial<LockParams> = {}): LockRun {
  const scenario = presetScenario(lab as never, key)
  return runToEnd({ ...scenario, params: { ...scenario.params, ...set } }, until)
}
