import type { Size } from '../../../../../diagram/fit.ts'
import { CARD, clamp, type Direction, type Topology } from '../geometry.ts'

/** The heights that nodes can have, and up to how many nodes. More nodes leave more of the space to their arrows. */
const HEIGHTS = [
  // Taller than a card, which therefore still fits when the graph is zoomed out a little.
  { height: CARD.height + 12, maxNodes: 10 },
  { height: 96, maxNodes: 12 },
  { height: 76, maxNodes: Infinity },
]

/** The heights that a graph's nodes may have, largest first. It takes the largest one that it has room for. */
export const listNodeHeights = ({ nodes }: Topology): readonly number[] =>
  HEIGHTS.filter(({ maxNodes }) => nodes.length <= maxNodes).map(({ height }) => height)

/** The least distance between nodes: across the flow, and along it, where arrows need room to turn. */
export const NODE_GAP = { across: 14, along: 36 }

const CLIENTS_SIZE: Size = { width: 100, height: 64 }
/** Up to this many nodes, a long title widens its card. */
const MAX_WIDENED = 8
const TITLE_MARGIN = 50
const MAX_WIDTH = 190
/** The length of outline that each arrow gets, so that a gateway's arrows do not start as one trunk. */
const PORT_PITCH = 6

export function sizeNodes({ nodes, edges }: Topology, height: number, direction: Direction): Map<string, Size> {
  const countAt = (end: 'from' | 'to', id: string): number => edges.filter((edge) => edge[end] === id).length
  return new Map(
    nodes.map(({ id, titleWidth }, index) => {
      const width = nodes.length > MAX_WIDENED ? CARD.width : clamp(titleWidth + TITLE_MARGIN, CARD.width, MAX_WIDTH)
      const size = index === 0 ? CLIENTS_SIZE : { width, height }
      const side = direction === 'right' ? 'height' : 'width'
      const ports = PORT_PITCH * Math.max(countAt('from', id), countAt('to', id))
      return [id, { ...size, [side]: Math.max(size[side], ports) }]
    }),
  )
}
