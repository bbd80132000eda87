import type { StartRun } from '../app/shell/poster/prerender/diagram-facts.ts'
import { simulationSetup, toInterventions } from '../scenario/run.ts'
import { Simulation } from '../sim/simulation.ts'

/** Simulates for the posters, whose own layer may not. */
export const startRun: StartRun = (lab, scenario) => {
  const run = new Simulation(simulationSetup(lab, scenario))
  run.plan(toInterventions(lab, scenario))
  return (time) => {
    run.advance({ time, event: Infinity })
    return run.world
  }
}
