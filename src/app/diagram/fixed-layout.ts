import type { LayoutPlugin } from './draw.ts'
import type { Size } from './fit.ts'

type Point = Pick<DOMRectReadOnly, 'x' | 'y'>
type Box = Point & Size

/** Where a diagram's elements go, by their ids in its Mermaid source. */
export interface Arrangement extends Size {
  readonly nodes: ReadonlyMap<string, Box>
  readonly edges: ReadonlyMap<string, { readonly points: readonly Point[]; readonly label: Box | undefined }>
  /** A state machine's start dot and its arrow. */
  readonly start: { readonly box: Box; readonly points: readonly Point[] } | undefined
}

const ARROWHEAD_LENGTH = 10

const moveToCenter = ({ x, y, width, height }: Box): string => `translate(${x + width / 2}, ${y + height / 2})`

/** The last segment is long enough to hold the arrowhead. */
function toPath(points: readonly Point[]): string {
  const head = points.at(-1)!
  const shaft = points.filter(({ x, y }, index) => index === 0 || Math.hypot(x - head.x, y - head.y) > ARROWHEAD_LENGTH)
  return `M${[...shaft, head].map(({ x, y }) => `${x},${y}`).join('L')}`
}

/** Returns a Mermaid layout plugin that puts everything where an arrangement has it. The page adds the text. */
export const createFixedLayout = ({ edges, height, nodes, start, width }: Arrangement): LayoutPlugin => ({
  async render(data, svg, helpers) {
    const root = svg.select<SVGGElement>('g')
    // This invisible diagonal makes the view box cover the whole area, however much of it is used.
    root.append('path').attr('d', `M0,0L${width},${height}`)
    const shapes = root.append('g')
    const lines = root.append('g')
    const labels = root.append('g')
    for (const node of data.nodes) {
      if (node.isGroup) continue
      const box = nodes.get(node.id) ?? start!.box
      Object.assign(node, { width: box.width, height: box.height, padding: 5, label: '' })
      await helpers.insertNode(shapes, node, { config: data.config })
      shapes.node()?.lastElementChild?.setAttribute('transform', moveToCenter(box))
    }
    for (const { id } of data.edges) {
      const { points, label } = edges.get(id) ?? { points: start!.points }
      lines.append('path').attr('data-et', 'edge').attr('data-id', id).attr('d', toPath(points))
      if (!label) continue
      const group = labels.append('g').attr('transform', moveToCenter(label)).append('g')
      group.attr('class', 'label').attr('data-id', id).append('rect').attr('class', 'background').attr('width', 1)
    }
  },
})
