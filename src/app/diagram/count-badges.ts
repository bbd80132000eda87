import { translateElement } from '../ui/svg-element.ts'
import type { DiagramGraphics } from './decorate.ts'

/** Space for a count of three digits, in drawing units. */
const BADGE = { width: 48, height: 20 }
const STOPS_ALONG_EDGE = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1]
/** Candidate [x, y] offsets of a badge from its arrow, in badge widths and heights. Earlier ones win ties. */
const OFFSETS = [
  [0, 0],
  [-0.55, 0],
  [0.55, 0],
  [0, -0.6],
  [0, 0.6],
] as const

export const overlapArea = (a: DOMRect, b: DOMRect): number =>
  Math.max(0, Math.min(a.right, b.right) - Math.max(a.left, b.left)) *
  Math.max(0, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top))

/** Moves each count badge to the spot along its edge that covers the least text and arrowheads. Forces one layout. */
export function placeCountBadges({ svg, lines }: DiagramGraphics): void {
  const obstacles = [...svg.querySelectorAll('text, .d-head')].map((element) => element.getBoundingClientRect())
  const positions = lines.map(({ line, pill }) => {
    const matrix = line.getScreenCTM() ?? new DOMMatrix()
    const stops = STOPS_ALONG_EDGE.map((fraction) => line.getPointAtLength(fraction * line.getTotalLength()))
    const candidates = OFFSETS.flatMap(([dx, dy]) =>
      stops.map((stop) => {
        const x = stop.x + dx * BADGE.width
        const y = stop.y + dy * BADGE.height
        const corner = new DOMPoint(x - BADGE.width / 2, y - BADGE.height / 2).matrixTransform(matrix)
        const box = new DOMRect(corner.x, corner.y, BADGE.width * matrix.a, BADGE.height * matrix.a)
        return { pill, x, y, box, cost: obstacles.reduce((sum, obstacle) => sum + overlapArea(box, obstacle), 0) }
      }),
    )
    const best = candidates.reduce((a, b) => (b.cost < a.cost ? b : a))
    obstacles.push(best.box)
    return best
  })
  for (const { pill, x, y } of positions) translateElement(pill, x, y)
}
