import { defaults } from '../../../src/contract/param.ts'
import type { PlannedAct } from '../../../src/contract/preset.ts'
import { deploymentController as lab } from '../../../src/labs/deployment-controller/lab.ts'
import type { ReleaseWorld } from '../../../src/labs/deployment-controller/model/world.ts'
import type { ReleaseParams } from '../../../src/labs/deployment-controller/params/index.ts'
import { presetScenario } from '../../../src/scenario/scenario.ts'
import { startRun } from '../../contract/running.ts'

/**
 * Releases version 2 at 0 s. Returns a function that advances to a time in seconds and exposes the state and probes.
 */
export function startRelease(set: Partial<ReleaseParams>, acts: readonly PlannedAct[] = [], seed = 1) {
  const params = { ...defaults(lab.params), ...set }
  const run = startRun(lab, { ...presetScenario(lab), seed, params, acts: [{ at: 0, do: 'release' }, ...acts] })
  return (second: number) => {
    run.advance({ time: second * 1000, event: Infinity })
    const world = run.world as ReleaseWorld
    const read = (probe: string): number => lab.probes[probe]!.read(world, run.params as ReleaseParams, run.now)
    const state = world.rollout.state.split('.').at(-1)
    const line = `${state} ${read('available1')}+${read('available2')} ${Math.round(100 * read('share'))}%`
    return { read, state, line, world, run }
  }
}
