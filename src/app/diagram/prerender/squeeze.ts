import { boundsOf } from './geometry.ts'
import { BARE_LENGTH, type Graph, joins, type PlacedNode } from './graph.ts'

const SIDE_GAP = 16
const ROW_GAP = 24
const FACTORS = Array.from({ length: 21 }, (_, i) => 1 - i / 20)

/**
 * Narrows a vertical placement to `width`, and moves each node down that no longer fits beside its neighbours.
 * `stretch` multiplies the vertical distances, which lets labels lie at different heights.
 */
export function squeeze({ edges }: Graph, placed: readonly PlacedNode[], width: number, stretch: number): PlacedNode[] {
  const scaleBy = (factor: number): PlacedNode[] => placed.map((node) => ({ ...node, x: node.x * factor }))
  const narrowed = scaleBy(FACTORS.find((factor) => boundsOf(scaleBy(factor)).width <= width) ?? 0)
  const separation = (above: PlacedNode, node: PlacedNode): number => {
    const arrows = edges.filter((edge) => joins(edge, above.id, node.id))
    const needed = (size: 'width' | 'height', gap: number): number =>
      (above[size] + node[size]) / 2 + Math.max(gap, ...arrows.map(({ label }) => BARE_LENGTH + (label?.[size] ?? 0)))
    const isBeside = Math.abs(above.x - node.x) >= needed('width', SIDE_GAP)
    if (isBeside) return node.y > above.y ? stretch * (node.y - above.y) : -Infinity
    return Math.max(stretch * (node.y - above.y), needed('height', ROW_GAP))
  }
  // A node that leads nowhere stays in its row, because no arrow has to leave it.
  const countExits = ({ id }: PlacedNode): number => edges.filter(({ from }) => from === id).length
  const levels = new Map<PlacedNode, number>()
  for (const node of narrowed.toSorted((a, b) => a.y - b.y || countExits(a) - countExits(b)))
    levels.set(node, Math.max(0, ...[...levels].map(([above, y]) => y + separation(above, node))))
  return narrowed.map((node) => ({ ...node, y: levels.get(node) ?? 0 }))
}
