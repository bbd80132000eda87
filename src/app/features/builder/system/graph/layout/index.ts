import type { Positions } from '../../../../../../system/format/positions.ts'
import type { GraphData } from '../../../../../../system/view-data.ts'
import {
  type Box,
  boxAround,
  type Curve,
  type Direction,
  enclose,
  type GraphLayout,
  type Point,
  samplePoints,
  type Topology,
  transpose,
} from '../geometry.ts'
import { labelSize } from '../status.ts'
import { textWidth } from '../text-width.ts'
import { arrange } from './arrange.ts'
import { areApart, placeNodes } from './place.ts'
import { routeLinks } from './routes.ts'
import { listNodeHeights, sizeNodes } from './sizes.ts'

export function toTopology({ clients, services, calls }: GraphData): Topology {
  return {
    nodes: [clients, ...services].map(({ scope, title }) => ({ id: scope, titleWidth: textWidth(title) })),
    edges: calls.map((call) => ({
      id: call.key,
      from: call.from ?? clients.scope,
      to: call.to,
      label: labelSize(call),
    })),
  }
}

/** The direction in which more of the arrows between saved positions advance by at least a node. */
function inferDirection({ edges }: Topology, centres: ReadonlyMap<string, Point>): Direction {
  const count = (axis: 'x' | 'y', distance: number): number =>
    edges.filter(({ from, to }) => (centres.get(to)?.[axis] ?? NaN) - (centres.get(from)?.[axis] ?? NaN) > distance)
      .length
  return count('y', 80) > count('x', 130) ? 'down' : 'right'
}

function fitNodeHeight(topology: Topology, centres: ReadonlyMap<string, Point>, direction: Direction): number {
  const fits = (height: number): boolean => {
    const sizes = sizeNodes(topology, height, direction)
    const boxes = [...centres].map(([id, centre]) => boxAround(centre, sizes.get(id)!))
    return boxes.every((box, index) => boxes.slice(0, index).every((other) => areApart(box, other, direction)))
  }
  const heights = listNodeHeights(topology)
  return heights.find(fits) ?? heights.at(-1)!
}

function addRoutes({ topology, direction, nodeHeight, nodes }: Omit<GraphLayout, 'routes' | 'bounds'>): GraphLayout {
  const flip = (curve: Curve): Curve => curve.map(({ x, y }) => ({ x: y, y: x })) as unknown as Curve
  const curves =
    direction === 'right'
      ? routeLinks(nodes, topology.edges)
      : routeLinks(new Map([...nodes].map(([id, box]) => [id, transpose(box)])), topology.edges).map((route) =>
          route.map(flip),
        )
  const routes = new Map(
    topology.edges.map(({ id, from, to }, index) => [id, { id, from, to, curves: curves[index]! }]),
  )
  const reach = curves.map((route) =>
    enclose(samplePoints(route, 60).map((point) => ({ ...point, width: 0, height: 0 }))),
  )
  return { topology, direction, nodeHeight, nodes, routes, bounds: enclose([...nodes.values(), ...reach]) }
}

/**
 * Lays out a graph at its saved positions, or else in layers that run in the `preferred` direction. The result depends
 * on nothing else, so neither the available space nor live figures can rearrange a graph.
 */
export function layOutGraph(topology: Topology, preferred: Direction, positions: Positions = new Map()): GraphLayout {
  const saved = new Map([...positions].filter(([name]) => topology.nodes.some(({ id }) => id === name)))
  const direction = saved.size > 0 ? inferDirection(topology, saved) : preferred
  const centres = saved.size > 0 ? saved : arrange(topology, direction)
  const nodeHeight = fitNodeHeight(topology, centres, direction)
  const nodes = placeNodes(topology, centres, sizeNodes(topology, nodeHeight, direction), direction)
  return addRoutes({ topology, direction, nodeHeight, nodes })
}

/** Returns the layout while a node is dragged. Only that node and the arrows change. */
export const withNodeAt = (layout: GraphLayout, id: string, box: Box): GraphLayout =>
  addRoutes({ ...layout, nodes: new Map(layout.nodes).set(id, box) })
