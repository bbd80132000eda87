import type { ElkNode } from 'elkjs/lib/elk-api.js'
import type { Size } from '../../../diagram/fit.ts'
import {
  type Box,
  CARD,
  type Density,
  type GraphLayout,
  PADDING,
  type Route,
  TILE_HEIGHT,
  type Topology,
} from './geometry.ts'

export type LayoutEngine = (graph: ElkNode) => Promise<ElkNode>

export interface LayeredStyle {
  readonly density: Density
  readonly direction: 'right' | 'down'
  /** Spreads a layer with more nodes than this over several layers. */
  readonly layerLimit?: number
  /** Continues a long chain in further rows, aiming at this ratio of width to height. */
  readonly wrapRatio?: number
}

/** Room beside a title for its icon, the mark of guessed values and padding. */
const TITLE_MARGIN = { card: 50, tile: 32 }

/** The size of the node at an index of the topology. */
export function nodeSize(titleWidth: number, index: number, density: Density): Size {
  if (index === 0) return density === 'compact' ? { width: 88, height: TILE_HEIGHT } : { width: 88, height: 56 }
  return density === 'compact'
    ? { width: Math.max(96, titleWidth + TITLE_MARGIN.tile), height: TILE_HEIGHT }
    : { width: Math.max(CARD.width, titleWidth + TITLE_MARGIN.card), height: CARD.height }
}

/** Labels get a layer of their own, so a labelled graph has two gaps between neighbours. */
const spacings = {
  labelled: { layers: 5, nodes: 14, edges: 11 },
  cards: { layers: 26, nodes: 14, edges: 11 },
  compact: { layers: 22, nodes: 6, edges: 5 },
}

function toElkGraph({ nodes, edges }: Topology, { density, direction, layerLimit, wrapRatio }: LayeredStyle): ElkNode {
  const spacing = spacings[density]
  const { side, bottom } = PADDING
  const options = {
    algorithm: 'layered',
    direction: direction.toUpperCase(),
    padding: `[top=${side},left=${side},bottom=${bottom},right=${side}]`,
    separateConnectedComponents: false,
    'spacing.nodeNode': spacing.nodes,
    'spacing.edgeNode': spacing.edges,
    'spacing.edgeEdge': spacing.edges,
    'spacing.edgeLabel': 6,
    'spacing.nodeSelfLoop': 16,
    'layered.spacing.nodeNodeBetweenLayers': spacing.layers,
    'layered.spacing.edgeNodeBetweenLayers': 11,
    'layered.spacing.edgeEdgeBetweenLayers': spacing.edges,
    'layered.cycleBreaking.strategy': 'DEPTH_FIRST',
    'layered.considerModelOrder.strategy': 'NODES_AND_EDGES',
    'layered.nodePlacement.strategy': 'NETWORK_SIMPLEX',
    'layered.edgeLabels.sideSelection': 'ALWAYS_UP',
    'layered.mergeEdges': density === 'compact',
    ...(wrapRatio && { 'layered.wrapping.strategy': 'MULTI_EDGE', aspectRatio: wrapRatio }),
    ...(layerLimit && {
      'layered.layering.strategy': 'COFFMAN_GRAHAM',
      'layered.layering.coffmanGraham.layerBound': layerLimit,
      'layered.nodePlacement.strategy': 'SIMPLE',
    }),
  }
  // ELK has one namespace for nodes and edges, and a call's key can equal a scope.
  return {
    id: 'root',
    layoutOptions: Object.fromEntries(Object.entries(options).map(([key, value]) => [`elk.${key}`, String(value)])),
    children: nodes.map(({ id, titleWidth }, index) => ({ id: `node ${id}`, ...nodeSize(titleWidth, index, density) })),
    edges: edges.map(({ id, from, to, label }) => ({
      id: `edge ${id}`,
      sources: [`node ${from}`],
      targets: [`node ${to}`],
      labels: density === 'labelled' ? [{ text: id, ...label }] : [],
    })),
  }
}

const boxOf = ({ x = 0, y = 0, width = 0, height = 0 }: Partial<Box>): Box => ({ x, y, width, height })

/** Arranges the nodes in layers along the calls. No arrow crosses a node or a label. */
export async function layOutLayers(
  topology: Topology,
  style: LayeredStyle,
  engine: LayoutEngine,
): Promise<GraphLayout> {
  const { children = [], edges = [], width = 0, height = 0 } = await engine(toElkGraph(topology, style))
  const routes = edges.map(({ sections = [], labels = [] }, index): [string, Route] => {
    const points = sections.flatMap(({ startPoint, bendPoints = [], endPoint }) => [
      startPoint,
      ...bendPoints,
      endPoint,
    ])
    const { id, from, to } = topology.edges[index]!
    return [id, { from, to, points, ...(labels[0] && { label: boxOf(labels[0]) }) }]
  })
  const nodes = new Map(children.map((child, index) => [topology.nodes[index]!.id, boxOf(child)]))
  return { width, height, density: style.density, direction: style.direction, nodes, routes: new Map(routes) }
}
