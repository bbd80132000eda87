import { DESIGN } from '../../../../contract/design/design-slot.ts'
import { findViewTab } from '../../../../contract/display/layout.ts'
import { exampleOf } from '../../../../contract/example.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Param, ParamValue, ParamValues } from '../../../../contract/param.ts'
import { PLAY } from '../../../../contract/play.ts'
import { presetScenario, type Scenario } from '../../../../scenario/scenario.ts'
import { readLink } from '../../../../scenario/sharing/codec.ts'
import { serializeValue } from '../../../../scenario/value-text.ts'
import { listHiddenEdges } from '../../../diagram/hidden-edges.ts'
import { formatEdgeLabels, type LabDiagram } from '../../../diagram/source.ts'
import type { DiagramFacts } from '../facts.ts'

export const findOverviewDiagram = (lab: AnyLab, params: ParamValues): LabDiagram =>
  lab.diagrams.find(({ key }) => key === lab.layout.overviewDiagram(params as never))!

/** The arrows that are hidden before any has been taken. */
export const listUnusedEdges = (diagram: LabDiagram, params: ParamValues): readonly string[] =>
  listHiddenEdges(diagram, params, () => false)

function listSamples(param: Param): readonly ParamValue[] {
  if (param.kind === 'number') return [param.min, param.default, (param.min + param.max) / 2, param.max]
  if (param.kind === 'choice') return Object.keys(param.options)
  return param.kind === 'switch' ? [true, false] : [param.default]
}

/** Lists the settings for which some value, with all others as in `params`, passes a test. */
function listSettings(lab: AnyLab, params: ParamValues, test: (varied: ParamValues) => boolean): string[] {
  const declared: Readonly<Record<string, Param>> = lab.params
  return Object.keys(declared).filter((name) =>
    listSamples(declared[name]!).some((value) => test({ ...params, [name]: value })),
  )
}

/** Lists, for each arrow, the settings that change its label. */
export function listLabelSettings(lab: AnyLab, params: ParamValues): Readonly<Record<string, readonly string[]>> {
  const diagram = findOverviewDiagram(lab, params)
  const labels = formatEdgeLabels(lab, diagram, params)
  const settings: Record<string, string[]> = {}
  for (const [name, param] of Object.entries<Param>(lab.params)) {
    const samples = listSamples(param).map((value) => formatEdgeLabels(lab, diagram, { ...params, [name]: value }))
    for (const key of new Set([labels, ...samples].flatMap(Object.keys)))
      if (samples.some((varied) => varied[key] !== labels[key])) settings[key] = [...(settings[key] ?? []), name]
  }
  return settings
}

/** Describes the diagram with which a lab's Play opens. `world` is the state in which its model starts. */
export function listDiagramFacts(lab: AnyLab, world: unknown): DiagramFacts {
  const { params } = presetScenario(lab, PLAY)
  const diagram = findOverviewDiagram(lab, params)
  const unused = listUnusedEdges(diagram, params)
  const isReshaped = (varied: ParamValues): boolean =>
    findOverviewDiagram(lab, varied) !== diagram ||
    listUnusedEdges(diagram, varied).some((key) => !unused.includes(key))
  const shaping = [DESIGN, ...listSettings(lab, params, isReshaped)]
  const drawn = new Set([...shaping, ...Object.values(listLabelSettings(lab, params)).flat()])
  const listChanges = (values: Partial<ParamValues> = {}): string[] =>
    Object.keys(values).filter((name) => drawn.has(name) && values[name] !== params[name])
  const acts = Object.fromEntries(Object.entries(lab.acts).map(([key, { sets }]) => [key, listChanges(sets)]))
  const listScenarioChanges = (scenario: Scenario): string[] => [
    ...new Set([
      ...listChanges(scenario.params),
      ...scenario.acts.flatMap((act) => [...listChanges(act.set), ...(acts[act.do ?? ''] ?? [])]),
    ]),
  ]
  const view = findViewTab(lab, undefined).key
  const presets = ['', ...lab.presets.map(({ key }) => key)].flatMap((key) => {
    const read = readLink(`/${lab.id}/${key}`, [lab])
    const opensOverview = (exampleOf(lab, key)?.view ?? view) === view
    return read.kind === 'lab' && opensOverview ? [[key, listScenarioChanges(read.shared.scenario)]] : []
  })
  const { isScene, systemHeight } = lab.layout
  return {
    view,
    values: Object.fromEntries(Object.entries(params).map(([name, value]) => [name, serializeValue(value)])),
    shaping,
    presets: Object.fromEntries(presets),
    acts: Object.fromEntries(Object.entries(acts).filter(([, changes]) => changes.length > 0)),
    followsIncidents: lab.diagrams.some(
      ({ highlight }) => 'takesOverview' in highlight(world as never, params as never, 0),
    ),
    layout: { ...(isScene && { isScene }), ...(systemHeight && { systemHeight }) },
    isTracked: lab.play?.sendOne !== undefined,
  }
}
