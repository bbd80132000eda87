import type { AnyLab } from '../../src/contract/lab.ts'
import type { ParamValues } from '../../src/contract/param.ts'
import { PLAY } from '../../src/contract/play.ts'
import type { PlannedAct } from '../../src/contract/preset.ts'
import { readCaption } from '../../src/explain/caption.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { startRun } from '../contract/running.ts'

/** Starts Play with other settings. Returns a function that advances to a virtual second and reads what a user sees. */
export function watchPlay(lab: AnyLab, set: ParamValues, ...acts: readonly PlannedAct[]) {
  const scenario = presetScenario(lab, PLAY)
  const run = startRun(lab, { ...scenario, params: { ...scenario.params, ...set }, acts })
  return (second: number) => {
    run.advance({ time: second * 1000, event: Infinity })
    const stops = lab.play?.sendOne?.stops(run.world) ?? []
    return {
      caption: readCaption(lab, run),
      probe: (name: string) => lab.probes[name]!.read(run.world, run.params as never, run.now),
      view: (key: string) => lab.views!.find((view) => view.key === key)!.read(run.world, run.params as never, run.now),
      count: (part: string) => run.tally.counts[lab.partRegistry.names.indexOf(part)],
      ending: stops.at(-1),
      parts: stops.flatMap(({ parts }) => parts.map((part) => lab.partRegistry.names[part])),
    }
  }
}
