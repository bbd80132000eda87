import { searchBreadthFirst } from '../../../../base/graph.ts'
import type { Size } from '../../../diagram/fit.ts'
import {
  type Box,
  type GraphLayout,
  LEGIBLE_ZOOM,
  PADDING,
  type Point,
  TILE_HEIGHT,
  type Topology,
} from './geometry.ts'

const TILE_WIDTH = { min: 80, max: 150 }
const MIN_GAP = { x: 10, y: 3 }
const MAX_GAP = { x: 48, y: 30 }
/** The longest last segment of an arrow. Beside the last column, it must fit in the padding. */
const MAX_INSET = 6

/** Routes an arrow through the gaps of the grid. One that passed behind a node would read as a call from that node. */
function routeBetween(source: Box, target: Box, gap: Point): readonly Point[] {
  const leavesRight = target.x >= source.x
  const entersRight = target.x <= source.x
  const start = { x: source.x + (leavesRight ? source.width : 0), y: source.y + (2 * source.height) / 3 }
  const end = { x: target.x + (entersRight ? target.width : 0), y: target.y + target.height / 3 }
  const inset = Math.min(gap.x / 2 + 1, MAX_INSET)
  const last = end.x + (entersRight ? inset : -inset)
  const approach = [{ x: last, y: end.y }, end]
  if (Math.abs(target.x - source.x) < 2 * source.width + gap.x) return [start, { x: last, y: start.y }, ...approach]
  const first = start.x + (leavesRight ? gap.x : -gap.x) / 3
  const between = target.y - gap.y / 2
  return [start, { x: first, y: start.y }, { x: first, y: between }, { x: last, y: between }, ...approach]
}

/** A call from a service to itself goes around its top right corner. */
const loopOn = ({ x, y, width }: Box): readonly Point[] => [
  { x: x + width, y: y + 10 },
  { x: x + width + 5, y: y + 10 },
  { x: x + width + 5, y: y - 5 },
  { x: x + width - 14, y: y - 5 },
  { x: x + width - 14, y },
]

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

/**
 * Places nodes in as many columns as fit, nearest to the clients first. It takes linear time.
 * The result is legible at the viewport's width, but can be taller than the viewport.
 */
export function layOutGrid({ nodes, edges }: Topology, viewport: Size): GraphLayout {
  const callees = new Map(nodes.map(({ id }): [string, string[]] => [id, []]))
  for (const { from, to } of edges) callees.get(from)!.push(to)
  const order = [...new Set([...searchBreadthFirst([nodes[0]!.id], (id) => callees.get(id)!), ...callees.keys()])]
  const room = {
    width: Math.floor(viewport.width / LEGIBLE_ZOOM) - 2 * PADDING.side - 1,
    height: Math.floor(viewport.height / LEGIBLE_ZOOM) - PADDING.side - PADDING.bottom - 1,
  }
  const width = clamp(Math.max(...nodes.map(({ titleWidth }) => titleWidth)) + 16, TILE_WIDTH.min, TILE_WIDTH.max)
  const mostColumns = Math.max(1, Math.floor((room.width + MIN_GAP.x) / (width + MIN_GAP.x)))
  const roomyRows = Math.floor(room.height / (TILE_HEIGHT + MAX_GAP.y))
  const rows = Math.max(Math.ceil(order.length / mostColumns), Math.min(order.length, roomyRows))
  const columns = Math.ceil(order.length / rows)
  const gap = {
    x: clamp((room.width - columns * width) / Math.max(1, columns - 1), MIN_GAP.x, MAX_GAP.x),
    y: clamp((room.height - rows * TILE_HEIGHT) / Math.max(1, rows - 1), MIN_GAP.y, MAX_GAP.y),
  }
  const boxes = new Map(
    order.map((id, place): [string, Box] => {
      const x = PADDING.side + Math.floor(place / rows) * (width + gap.x)
      return [id, { x, y: PADDING.side + (place % rows) * (TILE_HEIGHT + gap.y), width, height: TILE_HEIGHT }]
    }),
  )
  const routes = edges.map(({ id, from, to }) => {
    const source = boxes.get(from)!
    const target = boxes.get(to)!
    return [id, { from, to, points: from === to ? loopOn(source) : routeBetween(source, target, gap) }] as const
  })
  return {
    width: columns * (width + gap.x) - gap.x + 2 * PADDING.side,
    height: rows * (TILE_HEIGHT + gap.y) - gap.y + PADDING.side + PADDING.bottom,
    density: 'compact',
    direction: 'grid',
    nodes: boxes,
    routes: new Map(routes),
  }
}
