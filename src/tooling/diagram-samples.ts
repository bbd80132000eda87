import { formatNodeNotes } from '../app/diagram/notes.ts'
import { formatEdgeLabels } from '../app/diagram/source.ts'
import { listMainSettings } from '../contract/display/layout.ts'
import type { AnyLab } from '../contract/lab.ts'
import { getParam, type ParamValues } from '../contract/param.ts'
import { PLAY } from '../contract/play.ts'
import { simulationSetup, toInterventions } from '../scenario/run.ts'
import { presetScenario, withSettings } from '../scenario/scenario.ts'
import { Simulation } from '../sim/simulation.ts'

/** The texts that a diagram showed at one instant of a run. */
export interface TextSample {
  readonly diagram: string
  readonly labels: Readonly<Record<string, string>>
  readonly notes: Readonly<Record<string, string>>
}

const SAMPLES_PER_PRESET = 60
/** Keeps the heaviest presets from dominating the run time. */
const MAX_EVENTS = 40_000

/** Every preset, and Play with each algorithm that has a branch of its own in a diagram. */
function listSampledRuns(lab: AnyLab) {
  const runs = lab.presets.map(({ key, shows }) => ({ key, scenario: presetScenario(lab, key), until: shows.by }))
  const play = runs.find(({ key }) => key === PLAY)
  if (!play) return runs
  const listHidden = (params: ParamValues): string =>
    lab.diagrams.flatMap(({ unselected }) => unselected?.(params) ?? []).join()
  const others = listMainSettings(lab, play.scenario.params)
    .flatMap((name) => {
      const param = getParam(lab, name)
      return Object.keys(param.kind === 'choice' ? param.options : {}).map((option) => ({ [name]: option }))
    })
    .map((choice) => ({ ...play, scenario: withSettings(play.scenario, choice) }))
  return [...runs, ...others.filter(({ scenario }) => listHidden(scenario.params) !== listHidden(play.scenario.params))]
}

/** Collects live labels and notes from runs, so that the layout can reserve space for them. */
export function sampleTexts(lab: AnyLab): TextSample[] {
  const samples = new Map<string, TextSample>()
  for (const { scenario, until } of listSampledRuns(lab)) {
    const run = new Simulation(simulationSetup(lab, scenario))
    run.plan(toInterventions(lab, scenario))
    for (let i = 0; i <= SAMPLES_PER_PRESET && run.position.event < MAX_EVENTS; i += 1) {
      run.advance({ time: (until * i) / SAMPLES_PER_PRESET, event: Number.POSITIVE_INFINITY })
      for (const diagram of lab.diagrams) {
        const sample = {
          diagram: diagram.key,
          labels: formatEdgeLabels(lab, diagram, run.params),
          notes: formatNodeNotes(diagram.highlight(run.world, run.params, run.now)),
        }
        samples.set(JSON.stringify(sample), sample)
      }
    }
  }
  return [...samples.values()]
}
