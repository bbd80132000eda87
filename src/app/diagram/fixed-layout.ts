import type { GraphLayout } from './draw.ts'
import type { Size } from './fit.ts'
import { formatPoint, type Point } from './graph-markup.ts'

type Box = Point & Size

/** Where a diagram's elements go, by their ids in its Mermaid source. */
export interface Arrangement extends Size {
  readonly nodes: ReadonlyMap<string, Box>
  readonly edges: ReadonlyMap<string, { readonly points: readonly Point[]; readonly label: Box | undefined }>
  /** A state machine's start dot and its arrow. */
  readonly start: { readonly box: Box; readonly points: readonly Point[] } | undefined
}

const ARROWHEAD_LENGTH = 10
/** The empty border around a diagram with fixed positions, in drawing units. */
const MARGIN = { machine: 8, flow: 4 }

const centerOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 })

/** The last segment is long enough to hold the arrowhead. */
function toPath(points: readonly Point[]): string {
  const head = points.at(-1)!
  const shaft = points.filter(({ x, y }, index) => index === 0 || Math.hypot(x - head.x, y - head.y) > ARROWHEAD_LENGTH)
  return `M${[...shaft, head].map(formatPoint).join('L')}`
}

/** Returns a layout that uses the given positions instead of computing them, with a view box that covers their area. */
export const createFixedLayout =
  ({ edges, height, nodes, start, width }: Arrangement): GraphLayout =>
  (graph) => {
    const margin = graph.isFlowchart ? MARGIN.flow : MARGIN.machine
    return {
      viewBox: { x: -margin, y: -margin, width: width + 2 * margin, height: height + 2 * margin },
      groups: [],
      nodes: graph.nodes.map(({ id, outline }) => {
        const box = nodes.get(id) ?? start!.box
        return { ...box, ...centerOf(box), id, outline }
      }),
      edges: graph.edges.map(({ id }) => {
        const { points, label } = edges.get(id) ?? { points: start!.points }
        return { id, path: toPath(points), label: label && centerOf(label) }
      }),
    }
  }
