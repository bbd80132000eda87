import { sum } from '../../base/math.ts'
import { svgElement, translateElement } from '../ui/svg-element.ts'
import { overlapArea } from './count-badges.ts'
import type { DiagramGraphics } from './decorate.ts'
import { findToneClass } from './tone-mark.ts'

/** Space for "100%", in drawing units. */
const SIZE = { width: 48, height: 20 }
/** Distance between the points at which an arrow counts as an obstacle, in drawing units. */
const LINE_STEP = 16
const LINE_RADIUS = 3

/** Never rounds a rare outcome to nothing, or the usual one to everything. */
export function formatShare(share: number): string {
  if (share < 0.01) return '<1%'
  return share > 0.99 && share < 1 ? '>99%' : `${Math.round(100 * share)}%`
}

const measureGroups = (svg: SVGSVGElement): readonly DOMRect[] =>
  [...svg.querySelectorAll('.d-group-box')].map((box) => box.getBoundingClientRect())

function listObstacles({ svg, lines }: DiagramGraphics): readonly DOMRect[] {
  const boxes = [...svg.querySelectorAll('.d-shape, .d-patch, .d-head, .d-badge, .d-group-name')]
  const radius = LINE_RADIUS * svg.getScreenCTM()!.a
  // A flowchart's feedback arrow is no part, and so not among the lines.
  const paths = [...lines.map(({ line }) => line), ...svg.querySelectorAll<SVGPathElement>('.d-start .d-line')]
  const points = paths.flatMap((line) => {
    const matrix = line.getScreenCTM() ?? undefined
    return Array.from({ length: line.getTotalLength() / LINE_STEP + 1 }, (_, step) =>
      line.getPointAtLength(step * LINE_STEP).matrixTransform(matrix),
    )
  })
  return [
    ...boxes.map((box) => box.getBoundingClientRect()),
    ...points.map(({ x, y }) => new DOMRect(x - radius, y - radius, 2 * radius, 2 * radius)),
    ...measureGroups(svg).flatMap(({ left, right, top, bottom, width, height }) => [
      ...[left, right].map((x) => new DOMRect(x - radius, top, 2 * radius, height)),
      ...[top, bottom].map((y) => new DOMRect(left, y - radius, width, 2 * radius)),
    ]),
  ]
}

/** Puts a label below its node, or else wherever beside it it covers least. Returns its box on the screen. */
function place(label: SVGElement, group: SVGGElement, obstacles: readonly DOMRect[]): DOMRect {
  const matrix = group.getScreenCTM()!
  const drawing = group.ownerSVGElement!.getBoundingClientRect()
  const node = group.querySelector('.d-shape')!.getBoundingClientRect()
  const { left, right, top, bottom } = node
  const others = [...group.ownerSVGElement!.querySelectorAll('.d-shape')]
    .filter((shape) => !group.contains(shape))
    .map((shape) => shape.getBoundingClientRect())
  // Gaps and costs are in drawing units, because a drawing can be mounted at any scale while the window is resized.
  const unit = matrix.a
  const width = SIZE.width * unit
  const height = SIZE.height * unit
  const across = [(left + right - width) / 2, right - width, left, right - width / 2, left - width / 2]
  // A group's frame leaves no room around its nodes, so the label may stand just outside it.
  const frames = measureGroups(group.ownerSVGElement!).filter((frame) => overlapArea(frame, node) > 0)
  const beside = [node, ...frames].flatMap((box) => [box.right + 4 * unit, box.left - width - 4 * unit])
  const down = [0, 0.25, 0.5, 0.75, 1].flatMap((out) => [top - out * height, bottom - (1 - out) * height])
  const candidates = [
    ...across.map((x) => [x, bottom + unit]),
    ...beside.map((x) => [x, (top + bottom - height) / 2]),
    ...across.map((x) => [x, top - height - unit]),
    ...beside.flatMap((x) => down.map((y) => [x, y])),
  ].map(([x, y]) => {
    const box = new DOMRect(x, y, width, height)
    const clipped = width * height - overlapArea(box, drawing)
    const covered = sum(obstacles.map((each) => overlapArea(box, each)))
    // A label that touches another node could be read as that node's.
    const around = new DOMRect(box.x - height / 2, box.y - height / 2, width + height, 2 * height)
    const neighbours = others.filter((each) => overlapArea(around, each) > 0).length
    return { box, cost: Math.round((4 * clipped + covered) / unit ** 2) + neighbours }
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
      group.after(svgElement('g', { transform: group.getAttribute('transform') ?? '' }, label))
    }
  }
  return (shares) => {
    if (shares.size > 0 && labels.size === 0 && graphics.svg.getBoundingClientRect().width > 0) addLabels()
    for (const [key, label] of labels) {
      const share = shares.get(key)
      const text = share ? formatShare(share) : ''
      if (label.textContent === text) continue
      label.textContent = text
      label.setAttribute('class', `d-share ${findToneClass(graphics.nodes.get(key)!.group)}`)
    }
  }
}
