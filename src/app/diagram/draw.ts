import type { LaidOut } from 'mermaid/slim'
import type { LayoutName } from './drawing-options.ts'
import {
  FLOWCHART_GAP,
  formatPoint,
  type GraphGeometry,
  type PlacedEdge,
  type RenderedSvg,
  writeGraph,
} from './graph-markup.ts'
import { type ParsedGraph, readGraph } from './parsed-graph.ts'
import { type SequenceLayout, type SequenceModel, writeSequence } from './sequence-markup.ts'
import { loadDiagramFont } from './text-metrics.ts'

/** Computes the positions in a state machine or a flowchart, in place of Mermaid's own layout. */
export type GraphLayout = (graph: ParsedGraph) => GraphGeometry

type LayeredLayout = Extract<LaidOut, { kind: 'graph' }>['layout']

/**
 * Loads Mermaid and draws a source text. Rejects if the text does not parse. Only geometry is taken from Mermaid's
 * output, so none of its markup reaches the page.
 */
export async function renderSvg(source: string, layout: LayoutName, place?: GraphLayout): Promise<RenderedSvg> {
  const [{ parseDiagram }] = await Promise.all([import('./mermaid-instance.ts'), loadDiagramFont(source)])
  const { prepared, layOut } = await parseDiagram(source, layout)
  if (prepared.diagramType === 'sequence')
    return writeSequence(prepared.parse.model as SequenceModel, layOut().laidOut.layout as SequenceLayout)
  const graph = readGraph(prepared)
  if (place) return writeGraph(place(graph))
  const { laidOut, svg } = layOut()
  return writeGraph(readGeometry(graph, laidOut.layout as LayeredLayout, svg))
}

/**
 * Reads the geometry of a diagram that Mermaid has laid out. Edge paths come from its SVG, because the layout has only
 * their corners: Mermaid fits the curves to the nodes' outlines when it writes the SVG.
 */
function readGeometry(graph: ParsedGraph, layout: LayeredLayout, svg: string): GraphGeometry {
  const drawing = new DOMParser().parseFromString(svg, 'image/svg+xml')
  const toEdge = (id: string): PlacedEdge => {
    const [line = '', head = ''] = [...drawing.querySelectorAll(`.edgePaths > [data-id="${id}"] > path`)].map(
      (path) => path.getAttribute('d') ?? '',
    )
    const path = extendLine(line, head, graph.isFlowchart ? FLOWCHART_GAP : 0)
    return { id, path, label: layout.edges.get(id)?.label }
  }
  return {
    viewBox: { x: 0, y: 0, width: layout.width, height: layout.height },
    groups: [...layout.groups].map(([id, box]) => ({ ...box, id })),
    nodes: graph.nodes.flatMap(({ id, isGroup, outline }) =>
      isGroup ? [] : { ...layout.nodes.get(id)!, id, outline },
    ),
    edges: graph.edges.map(({ id }) => toEdge(id)),
  }
}

const readNumbers = (path: string): number[] => (path.match(/-?[\d.]+/g) ?? []).map(Number)

/**
 * Extends an edge's SVG path, which ends at the base of its arrowhead, to `gap` short of the tip. The arrowhead's path,
 * `head`, starts at that tip.
 */
function extendLine(line: string, head: string, gap: number): string {
  const [baseX = 0, baseY = 0] = readNumbers(line).slice(-2)
  const [x = 0, y = 0] = readNumbers(head)
  const share = gap / Math.hypot(x - baseX, y - baseY)
  return `${line}L${formatPoint({ x: x + share * (baseX - x), y: y + share * (baseY - y) })}`
}
