import { formatNumber, formatTimestamp } from '../../../../base/units.ts'
import { parseCondition } from '../../../../contract/condition.ts'
import { describeGoal } from '../../../../contract/goal-text.ts'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import type { Flow } from '../../../../machine/flow.ts'
import { isNestedTransition, type Machine, topLevelState } from '../../../../machine/machine.ts'
import type { Drawable, PartText, Tone } from '../../../../machine/part.ts'
import type { SequenceDiagram } from '../../../../machine/sequence-diagram.ts'

/** The source or target of a diagram arrow: a state, flowchart node or participant. */
export interface PartEndpoint {
  readonly label: string
  readonly tone: Tone
}

/** Display text for a transition, edge or message. */
export interface PartLabels {
  readonly number: number
  readonly diagram: string
  readonly text: PartText
  readonly from: PartEndpoint
  readonly to: PartEndpoint
  /** Source and target, such as "Closed → Open". */
  readonly title: string
}

/** Puts a diagram's label on one line. */
export const plain = (label: string): string => label.replace(/<br\s*\/?>|\n/g, ' ')

function stateEnd(machine: Machine, name: string): PartEndpoint {
  const state = machine.states[topLevelState(name)]
  const inner = state?.inner?.[name.slice(topLevelState(name).length + 1)]
  return { label: plain(inner?.label ?? state?.plainLabel ?? state?.label ?? name), tone: state?.tone ?? 'plain' }
}

/** Returns the states in which a machine's transition can start, or none for other parts. */
export function listSources(lab: AnyLab, name: string): readonly string[] {
  const [diagram = '', key = ''] = name.split('.')
  const drawable = (lab.partRegistry.diagrams as Readonly<Record<string, Drawable>>)[diagram]
  return drawable?.kind === 'machine' ? [(drawable as Machine).edges[key]?.from ?? []].flat() : []
}

/** Names every source of a transition, or their number if there are too many to read. */
function sourceEnd(machine: Machine, sources: readonly string[]): PartEndpoint {
  const states = [...new Set(sources.map(topLevelState))]
  if (states.length <= 1) return stateEnd(machine, sources[0] ?? '')
  const labels = states.map((state) => stateEnd(machine, state).label)
  return { label: states.length === 2 ? labels.join(' or ') : `One of ${states.length} states`, tone: 'plain' }
}

/** How an arrow is drawn: from one of its `source` states, and without nested states if the diagram is `compact`. */
interface Drawn {
  readonly source?: string | undefined
  readonly compact?: boolean
}

function ends(drawable: Drawable, key: string, { source, compact }: Drawn): readonly [PartEndpoint, PartEndpoint] {
  if (drawable.kind === 'machine') {
    const machine = drawable as Machine
    const { from = [], to = '' } = machine.edges[key] ?? {}
    const sources = [source ?? from].flat()
    const isMerged = compact && !sources.every((each) => isNestedTransition(machine, each, to))
    const toDrawn = (state: string): string => (isMerged ? topLevelState(state) : state)
    return [sourceEnd(machine, sources.map(toDrawn)), stateEnd(machine, toDrawn(to))]
  }
  if (drawable.kind === 'flow') {
    const flow = drawable as Flow
    const end = (name: string | undefined): PartEndpoint => {
      const node = flow.nodes[name ?? '']
      return { label: plain(node?.label ?? ''), tone: node?.tone ?? 'plain' }
    }
    return [end(flow.edges[key]?.from), end(flow.edges[key]?.to)]
  }
  const sequence = drawable as SequenceDiagram
  const end = (name: string | undefined): PartEndpoint => {
    return { label: plain(sequence.participants[name ?? '']?.label ?? ''), tone: 'plain' }
  }
  return [end(sequence.messages[key]?.from), end(sequence.messages[key]?.to)]
}

/** Returns a part's edge label with current parameter values, if it has one. */
export function formatEdgeLabel(lab: AnyLab, name: string, params: ParamValues | undefined): string | undefined {
  const diagram = lab.diagrams.find(({ key }) => name.startsWith(`${key}.`))
  const live = params && diagram?.labels?.(params)[name.slice(diagram.key.length + 1)]
  const label = live ?? lab.partRegistry.texts[lab.partRegistry.names.indexOf(name)]?.label
  return label === undefined || label.includes('{') ? undefined : plain(label)
}

/** Looks up a part's display text by its `diagram.part` name. */
export function getPartLabels(lab: AnyLab, name: string, drawn: Drawn = {}): PartLabels | undefined {
  const number = lab.partRegistry.names.indexOf(name)
  const text = lab.partRegistry.texts[number]
  const diagram = name.slice(0, name.indexOf('.'))
  const drawable = (lab.partRegistry.diagrams as Readonly<Record<string, Drawable>>)[diagram]
  if (!text || !drawable) return undefined
  const [from, to] = ends(drawable, name.slice(diagram.length + 1), drawn)
  return { number, diagram, text, from, to, title: `${from.label} → ${to.label}` }
}

const ordinals = new Intl.PluralRules('en', { type: 'ordinal' })
const ordinalSuffixes: Readonly<Record<string, string>> = { one: 'st', two: 'nd', few: 'rd' }

/** Describes a breakpoint: "before the 3rd Closed → Open", "Wait p99 at least 300 ms for 2 s", "at 00:45.000". */
export function describeBreakpoint(lab: AnyLab, breakpoint: string): string {
  const condition = parseCondition(lab, breakpoint) ?? { part: breakpoint }
  if ('at' in condition) return `at ${formatTimestamp(condition.at)}`
  if ('probe' in condition) return describeGoal(lab, condition)
  const { part, times } = condition
  const nth = times === undefined ? '' : `the ${formatNumber(times)}${ordinalSuffixes[ordinals.select(times)] ?? 'th'} `
  return `before ${nth}${getPartLabels(lab, part)?.title ?? part}`
}
