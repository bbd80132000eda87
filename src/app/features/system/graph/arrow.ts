import type { Point } from './geometry.ts'

const CORNER_RADIUS = 10

const distance = (from: Point, to: Point): number => Math.hypot(to.x - from.x, to.y - from.y)
const format = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`

function towards(from: Point, to: Point, length: number): Point {
  const share = length / (distance(from, to) || 1)
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share }
}

/** Returns the SVG paths of an arrow along a route: a line with rounded corners, and a head for a line of that width. */
export function drawArrow(points: readonly Point[], width: number, headLength: number): { line: string; head: string } {
  const tip = points.at(-1)!
  const before = points.at(-2)!
  const base = towards(tip, before, Math.min(headLength, distance(tip, before)))
  const shaft = [...points.slice(0, -1), base]
  const corners = shaft.slice(1, -1).map((corner, index) => {
    const previous = shaft[index]!
    const next = shaft[index + 2]!
    const radius = Math.min(CORNER_RADIUS, distance(previous, corner) / 2, distance(corner, next) / 2)
    return `L${format(towards(corner, previous, radius))}Q${format(corner)} ${format(towards(corner, next, radius))}`
  })
  const across = { x: base.x + tip.y - before.y, y: base.y - tip.x + before.x }
  const wing = width / 2 + headLength * 0.4
  return {
    line: `M${format(shaft[0]!)}${corners.join('')}L${format(base)}`,
    head: `M${format(tip)}L${format(towards(base, across, wing))}L${format(towards(base, across, -wing))}z`,
  }
}

/** The middle of a route's longest segment. */
export function midpointOf(points: readonly Point[]): Point {
  const lengths = points.slice(1).map((point, index) => distance(points[index]!, point))
  const longest = Math.max(...lengths)
  const index = lengths.indexOf(longest)
  return towards(points[index]!, points[index + 1]!, longest / 2)
}
