import type { flowchart } from '@mermaid-js/diagram-flowchart'
import type { state } from '@mermaid-js/diagram-state'
import type { Prepared } from 'mermaid/slim'
import type { Outline } from './graph-markup.ts'

type FlowModel = Parameters<typeof flowchart.layout>[0]
type StateModel = Parameters<typeof state.layout>[0]

/** A state, a flowchart node, or a group of either. */
export interface ParsedNode {
  readonly id: string
  readonly label: string
  readonly outline: Outline
  readonly parent?: string | undefined
  readonly isGroup: boolean
  /** Composite states only. */
  readonly direction?: string | undefined
}

export interface ParsedEdge {
  readonly id: string
  readonly from: string
  readonly to: string
  readonly label: string
}

/** A state machine or a flowchart as Mermaid has parsed it. */
export interface ParsedGraph {
  readonly isFlowchart: boolean
  readonly direction: string
  readonly nodes: readonly ParsedNode[]
  readonly edges: readonly ParsedEdge[]
}

/** Maps Mermaid's names for flowchart shapes to the outlines that the page draws. */
const OUTLINES: Readonly<Record<string, Outline>> = { hexagon: 'hexagon', cylinder: 'cylinder', round: 'pill' }

const readFlowchart = ({ direction, edges, subgraphs, vertices }: FlowModel): ParsedGraph => ({
  isFlowchart: true,
  direction,
  nodes: [
    // The order of the nodes matters, because Graphviz breaks ties by it.
    ...subgraphs.toReversed().map(({ id, title }): ParsedNode => ({ id, label: title, outline: 'box', isGroup: true })),
    // Skip vertices that are really subgraphs: Mermaid also declares a vertex for a subgraph at which an edge starts.
    ...vertices
      .filter(({ id }) => !subgraphs.some((subgraph) => subgraph.id === id))
      .map(({ id, text, type = '' }) => ({
        id,
        label: text,
        outline: OUTLINES[type] ?? 'box',
        parent: subgraphs.find(({ nodes }) => nodes.includes(id))?.id,
        isGroup: false,
      })),
  ],
  edges: edges.map(({ id, start, end, text }) => ({ id, from: start, to: end, label: text })),
})

const readStateDiagram = ({ direction, states, transitions }: StateModel): ParsedGraph => ({
  isFlowchart: false,
  direction,
  nodes: states.map(({ id, descriptions, kind, parent, dir }) => ({
    id,
    label: descriptions[0] ?? '',
    outline: kind === 'start' ? 'dot' : 'box',
    parent,
    isGroup: kind === 'composite',
    direction: dir,
  })),
  edges: transitions,
})

/** Converts Mermaid's model of a state diagram or a flowchart to a form that is the same for both. */
export const readGraph = ({ diagramType, parse: { model } }: Prepared): ParsedGraph =>
  diagramType.startsWith('flowchart') ? readFlowchart(model as FlowModel) : readStateDiagram(model as StateModel)
