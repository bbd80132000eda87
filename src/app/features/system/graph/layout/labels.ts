import { type Box, contains, type GraphLayout, inflate, overlap, type Point, samplePoints } from '../geometry.ts'

/** Labels appear once nodes are drawn this tall. In a more distant view they would hide the arrows. */
const MIN_NODE_HEIGHT = 80
const OFFSET = 6
/** A label is tried beside this many points of its arrow, from the middle outwards. */
const MAX_ANCHORS = 14

/** The room for a call's label, and the side of it on which the arrow runs. */
export interface LabelBox extends Box {
  readonly arrow: 'below' | 'above' | 'left' | 'right'
}

function listCandidates({ x, y }: Point, width: number, height: number, isDown: boolean): readonly LabelBox[] {
  const size = { width, height }
  if (isDown)
    return [
      { ...size, x: x + OFFSET, y: y - height / 2, arrow: 'left' },
      { ...size, x: x - OFFSET - width, y: y - height / 2, arrow: 'right' },
    ]
  // A label that is shifted to one side fits into the corner beside a steep arrow.
  return [0.5, 1, 0].flatMap((shift): LabelBox[] => [
    { ...size, x: x - shift * width, y: y - OFFSET - height, arrow: 'below' },
    { ...size, x: x - shift * width, y: y + OFFSET, arrow: 'above' },
  ])
}

/** Finds room beside each arrow for its label, where it covers no node, arrow or label. A call without room gets none. */
export function placeLabels(layout: GraphLayout, resolution: number): ReadonlyMap<string, LabelBox> {
  const { direction, nodeHeight, nodes, routes, topology } = layout
  const labels = new Map<string, LabelBox>()
  if (nodeHeight * resolution < MIN_NODE_HEIGHT) return labels
  const taken = [...nodes.values()]
  const samples = new Map([...routes].map(([id, { curves }]) => [id, samplePoints(curves, 8)]))
  const points = [...samples.values()].flat()
  for (const { id, label } of topology.edges) {
    const own = samples.get(id)!
    const distance = (index: number): number => Math.abs(index - (own.length - 1) / 2)
    const box = [...own.keys()]
      .toSorted((a, b) => distance(a) - distance(b))
      .slice(0, MAX_ANCHORS)
      .flatMap((index) =>
        listCandidates(own[index]!, label.width / resolution, label.height / resolution, direction === 'down'),
      )
      .find((candidate) => {
        const room = inflate(candidate, 1)
        return !taken.some((other) => overlap(room, other)) && !points.some((point) => contains(room, point))
      })
    if (!box) continue
    labels.set(id, box)
    taken.push(box)
  }
  return labels
}
