import { searchBreadthFirst } from '../../../../base/graph.ts'
import type { Box, GraphLayout, Topology } from './geometry.ts'

const LETTER_WIDTH = 9.6
const NODE_HEIGHT = 44
const GAP = { x: 22, y: 30 }

/** Returns the point at which the line from a box's centre towards another's leaves it. */
function exitOf(box: Box, towards: Box): { readonly x: number; readonly y: number } {
  const dx = towards.x - box.x
  const dy = towards.y - box.y
  const scale = Math.min((box.width / 2 + 3) / Math.abs(dx), (box.height / 2 + 3) / Math.abs(dy))
  return { x: Math.round(box.x + dx * scale), y: Math.round(box.y + dy * scale) }
}

/** Draws a call from a service to itself as a loop on its top edge. `count` is the number of loops before it. */
export function loopOn({ x, y, width, height }: Box, count: number) {
  const left = x - width / 2 + 8 + 26 * count
  const top = y - height / 2
  const path = `M${left} ${top}C${left - 4} ${top - 26} ${left + 22} ${top - 26} ${left + 18} ${top - 3}`
  return { path, label: { x: left + 9, y: top - 40, width: 0, height: 0 } }
}

/** Places services in rows, nearest to the clients first, with straight arrows. It takes linear time. */
export function layOutGrid({ nodes, edges }: Topology, columns: number): GraphLayout {
  const callees = nodes.map((): number[] => [])
  for (const [, from, to] of edges) callees[from]!.push(to)
  const order = [...new Set([...searchBreadthFirst([0], (node) => callees[node]!), ...nodes.keys()])]
  const size = { width: 12 + LETTER_WIDTH * Math.max(9, ...nodes.map(([, length]) => length)), height: NODE_HEIGHT }
  const boxes: Box[] = []
  for (const [place, node] of order.entries()) {
    const x = ((place % columns) + 0.5) * (size.width + GAP.x)
    boxes[node] = { x, y: (Math.floor(place / columns) + 0.5) * (size.height + GAP.y), ...size }
  }
  const arrows = edges.map(([key, from, to]) => {
    const start = exitOf(boxes[from]!, boxes[to]!)
    const end = exitOf(boxes[to]!, boxes[from]!)
    const label = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2, width: 0, height: 0 }
    return [key, { path: `M${start.x} ${start.y}L${end.x} ${end.y}`, label }] as const
  })
  const width = columns * (size.width + GAP.x)
  const height = Math.ceil(nodes.length / columns) * (size.height + GAP.y)
  return {
    width,
    height,
    density: 'compact',
    isGrid: true,
    viewBox: `0 0 ${width} ${height}`,
    nodes: new Map(nodes.map(([scope], index) => [scope, boxes[index]!])),
    edges: new Map(arrows),
  }
}
