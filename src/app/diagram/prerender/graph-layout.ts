import { labelLines } from '../../../machine/mermaid-text.ts'
import { lineHeight } from '../../ui/svg-element.ts'
import type { GraphLayout } from '../draw.ts'
import { PILL_PADDING, PROGRESS_SIZE } from '../drawing-options.ts'
import type { Size } from '../fit.ts'
import { FLOWCHART_GAP, formatPoint, lidRadius } from '../graph-markup.ts'
import type { ParsedEdge, ParsedGraph, ParsedNode } from '../parsed-graph.ts'
import { measureText } from '../text-metrics.ts'
import { arrange } from './arrange.ts'
import { boundsOf, distance, enclose, move, samplePath, unitVector } from './geometry.ts'
import type { GraphEdge, GraphNode } from './graph.ts'
import type { LayoutHints } from './hints.ts'
import { listDefective } from './route.ts'
import type { Line } from './route-cost.ts'

/** Sizes in the header of a composite state. */
const HEADER = { mark: 32, gaps: 24, timer: 58, height: 25 }
const START_DOT: Size = { width: 14, height: 14 }
/** The empty border around the whole drawing, in drawing units. */
const MARGIN = 4

/** Returns a layout that puts each label on its own arrow. It reports the arrows that it cannot draw clearly. */
export const createGraphLayout =
  (hints: LayoutHints, onDefect: (arrow: string) => void): GraphLayout =>
  (graph) => {
    const nodes = graph.nodes.map((node) => toGraphNode(node, graph, hints))
    const edges = graph.edges.map((edge) => toGraphEdge(edge, hints))
    const direction = graph.direction === 'LR' ? 'LR' : 'TB'
    const figure = arrange({ direction, nodes, edges }, hints.rows, hints.room, hints.keepsRows)
    for (const { edge } of listDefective(figure.routes)) onDefect(`${edge.from} → ${edge.to}`)
    const placed = nodes.flatMap(({ id }) => figure.nodes.filter((node) => node.id === id))
    const routes = edges.flatMap(({ id }) => figure.routes.filter(({ edge }) => edge.id === id))
    const { x, y, width, height } = boundsOf([
      ...placed,
      ...routes.flatMap(({ line, labelling }) => [
        enclose(samplePath(line.path)),
        ...labelling.boxes.filter((box) => box !== undefined),
      ]),
    ])
    const size = { width: width + 2 * MARGIN, height: height + 2 * MARGIN }
    return {
      viewBox: { x: x - size.width / 2, y: y - size.height / 2, ...size },
      groups: placed.filter(({ group }) => group),
      nodes: placed.filter(({ group }) => !group),
      edges: routes.map(({ edge, line, labelling }) => {
        const [label, value] = labelling.boxes
        const path = formatLine(line, graph.isFlowchart ? FLOWCHART_GAP : 0)
        return { id: edge.id, path, label, valueAt: label && value && move(value, label, -1) }
      }),
    }
  }

function formatLine({ path: { start, segments }, base, tip }: Line, gap: number): string {
  const commands = segments.map((segment, i) => {
    if (segment.length === 3) return `C${segment.map(formatPoint).join(' ')}`
    const isRedundant = i === segments.length - 1 || distance(segment[0], segments[i - 1]?.at(-1) ?? start) < 0.1
    return isRedundant ? '' : `L${formatPoint(segment[0])}`
  })
  return `M${formatPoint(start)}${commands.join('')}L${formatPoint(move(tip, unitVector(tip, base), gap))}`
}

/** Measures a label in bold, its widest style. */
function measureLabel(label: string): Size {
  const lines = labelLines(label)
  return {
    width: Math.ceil(Math.max(...lines.map((line) => measureText(line, 600)))),
    height: lines.length * lineHeight,
  }
}

/** In a vertical layout, a state is wide enough for two opposite arrows with their labels side by side. */
function minStateWidth({ id, parent }: ParsedNode, { direction, edges }: ParsedGraph, { rows }: LayoutHints): number {
  const ownRow = rows.find((row) => row.includes(id)) ?? [id]
  const outgoing =
    direction === 'LR' || parent ? [] : edges.filter(({ from, to }) => from === id && !ownRow.includes(to))
  const widths = outgoing.flatMap((out) =>
    edges
      .filter(({ from, to }) => from === out.to && to === id)
      .map((back) => (measureLabel(out.label).width + measureLabel(back.label).width) / 2 + 48),
  )
  return Math.min(170, Math.max(92, ...widths))
}

/** Measures a cylinder node. Its lid adds two vertical radii above the text, and its curved bottom adds one below. */
function measureCylinder(label: string): Size {
  const lines = labelLines(label)
  const width = Math.max(40, ...lines.map((line) => measureText(line))) + 9
  return { width, height: lines.length * 17.6 + 11.4 + 3 * lidRadius(width) }
}

/** Measures a node from its label. In a state machine, sibling states all get the same height. */
function measureNode(node: ParsedNode, graph: ParsedGraph, hints: LayoutHints): Size {
  if (node.outline === 'dot') return START_DOT
  if (node.outline === 'cylinder') return measureCylinder(node.label)
  const isState = !graph.isFlowchart
  const peers = isState ? graph.nodes.filter(({ parent, isGroup }) => parent === node.parent && !isGroup) : [node]
  const degree = graph.edges.filter(({ from, to }) => from === node.id || to === node.id).length
  const isLarge = isState ? !node.parent : degree > 4
  const height = Math.max(isLarge ? 44 : 30, ...peers.map(({ label }) => measureLabel(label).height + 9))
  const padding = node.outline === 'hexagon' ? 10 + height / 2 : 22
  return {
    width: Math.max(measureLabel(node.label).width + padding, isState ? minStateWidth(node, graph, hints) : 0),
    height,
  }
}

function toGraphNode(node: ParsedNode, graph: ParsedGraph, hints: LayoutHints): GraphNode {
  const { id, parent, outline } = node
  if (!node.isGroup) return { id, parent, ...measureNode(node, graph, hints), outline }
  const { isFlowchart } = graph
  // A composite state's label has its name on the first line, and its note, if any, on the following lines.
  const [name = '', ...note] = labelLines(node.label)
  const titleWidth = measureLabel(name).width + (isFlowchart ? 10 : HEADER.mark)
  // A vertical arrow enters a flowchart's group in the middle, so the title stays in the left half.
  const afterTitle = graph.direction === 'LR' ? 10 : titleWidth + 14
  const rest = isFlowchart ? afterTitle : HEADER.gaps + Math.max(HEADER.timer, measureLabel(note.join(' ')).width)
  const direction = (isFlowchart ? graph : node).direction === 'LR' ? 'LR' : 'TB'
  return { id, outline, width: titleWidth + rest, height: HEADER.height, group: { direction, titleWidth } }
}

function toGraphEdge({ id, from, to, label }: ParsedEdge, hints: LayoutHints): GraphEdge {
  if (!label) return { id, from, to }
  const { width, height } = measureLabel(label)
  const pill = { width: width + 2 * PILL_PADDING.x, height: height + 2 * PILL_PADDING.y }
  return { id, from, to, label: pill, value: hints.withValue.includes(id) ? PROGRESS_SIZE : undefined }
}
