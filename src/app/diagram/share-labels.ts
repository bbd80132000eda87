import { svgElement, translateElement } from '../ui/svg-element.ts'
import { overlapArea } from './count-badges.ts'
import type { DiagramGraphics } from './decorate.ts'

/** Space for "100%", in drawing units. */
const SIZE = { width: 48, height: 20 }
/** Distance between the points at which an arrow counts as an obstacle, in drawing units. */
const LINE_STEP = 16

/** Never rounds a rare outcome to nothing, or the usual one to everything. */
export function formatShare(share: number): string {
  if (share < 0.01) return '<1%'
  return share > 0.99 && share < 1 ? '>99%' : `${Math.round(100 * share)}%`
}

function listObstacles({ svg, lines }: DiagramGraphics): readonly DOMRect[] {
  const boxes = [...svg.querySelectorAll('.d-shape, .d-patch, .d-head, .d-badge, .d-group-name')]
  const points = lines.flatMap(({ line }) => {
    const matrix = line.getScreenCTM() ?? undefined
    return Array.from({ length: line.getTotalLength() / LINE_STEP + 1 }, (_, step) =>
      line.getPointAtLength(step * LINE_STEP).matrixTransform(matrix),
    )
  })
  return [
    ...boxes.map((box) => box.getBoundingClientRect()),
    ...points.map(({ x, y }) => new DOMRect(x - 3, y - 3, 6, 6)),
  ]
}

/** Puts a label below its node, or else wherever beside it it covers least. Returns its box on the screen. */
function place(label: SVGElement, group: SVGGElement, obstacles: readonly DOMRect[]): DOMRect {
  const matrix = group.getScreenCTM()!
  const drawing = group.ownerSVGElement!.getBoundingClientRect()
  const { left, right, top, bottom } = group.querySelector('.d-shape')!.getBoundingClientRect()
  const width = SIZE.width * matrix.a
  const height = SIZE.height * matrix.a
  const across = [(left + right - width) / 2, right - width, left, right - width / 2, left - width / 2]
  const candidates = [
    ...across.map((x) => [x, bottom + 1]),
    ...[right + 1, left - width - 1].map((x) => [x, (top + bottom - height) / 2]),
    ...across.map((x) => [x, top - height - 1]),
  ].map(([x, y]) => {
    const box = new DOMRect(x, y, width, height)
    const clipped = width * height - overlapArea(box, drawing)
    return { box, cost: Math.round(obstacles.reduce((total, each) => total + overlapArea(box, each), 4 * clipped)) }
  })
  const { box } = candidates.reduce((best, each) => (each.cost < best.cost ? each : best))
  const { x, y } = new DOMPoint(box.x + width / 2, box.y + height / 2).matrixTransform(matrix.inverse())
  translateElement(label, x, y)
  return box
}

/** Returns a function that writes each outcome's share beside its node. Its first shares force one layout. */
export function createShareLabels(
  graphics: DiagramGraphics,
  outcomes: readonly string[],
): (shares: ReadonlyMap<string, number>) => void {
  const labels = new Map<string, SVGTextElement>()
  // All are placed at once, so that their places do not depend on which outcome came first.
  const addLabels = (): void => {
    const obstacles = [...listObstacles(graphics)]
    for (const key of outcomes) {
      const label = svgElement('text', { class: 'd-share' })
      obstacles.push(place(label, graphics.nodes.get(key)!.group, obstacles))
      labels.set(key, label)
    }
    // Beside the node's group, a label does not change the area that selects the node.
    for (const [key, label] of labels) {
      const { group } = graphics.nodes.get(key)!
      const tone = [...group.classList].find((name) => name.startsWith('d-tone-')) ?? ''
      group.after(svgElement('g', { class: tone, transform: group.getAttribute('transform') ?? '' }, label))
    }
  }
  return (shares) => {
    if (shares.size > 0 && labels.size === 0 && graphics.svg.getBoundingClientRect().width > 0) addLabels()
    for (const [key, label] of labels) {
      const share = shares.get(key)
      const text = share ? formatShare(share) : ''
      if (label.textContent !== text) label.textContent = text
    }
  }
}
