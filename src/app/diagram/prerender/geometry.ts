import type { Size } from '../fit.ts'

export interface Point {
  readonly x: number
  readonly y: number
}

/** A rectangle, given by its centre. */
export interface Box extends Point, Size {}

/** A line to one point, or a cubic Bézier curve with two control points and an end. */
export type Segment = readonly [Point] | readonly [Point, Point, Point]

export interface Path {
  readonly start: Point
  readonly segments: readonly Segment[]
}

/** Distance between the points of a sampled path, in drawing units. */
export const STEP = 4

export const move = (from: Point, by: Point, times = 1): Point => ({
  x: from.x + by.x * times,
  y: from.y + by.y * times,
})

export const dot = (a: Point, b: Point): number => a.x * b.x + a.y * b.y

export const distance = (a: Point, b: Point): number => Math.sqrt((a.x - b.x) * (a.x - b.x) + (a.y - b.y) * (a.y - b.y))

export const between = (a: Point, b: Point, share = 0.5): Point => ({
  x: a.x + (b.x - a.x) * share,
  y: a.y + (b.y - a.y) * share,
})

export function unitVector(from: Point, to: Point): Point {
  const length = distance(from, to) || 1
  return { x: (to.x - from.x) / length, y: (to.y - from.y) / length }
}

export const turnLeft = ({ x, y }: Point): Point => ({ x: y, y: -x })

/** The length of a rectangle's projection on a unit vector. */
export const extentAlong = ({ width, height }: Size, { x, y }: Point): number =>
  Math.abs(x) * width + Math.abs(y) * height

export const boxAt = ({ x, y }: Point, { width, height }: Size): Box => ({ x, y, width, height })

export const contains = (box: Box, { x, y }: Point, margin = 0): boolean =>
  Math.abs(x - box.x) < box.width / 2 + margin && Math.abs(y - box.y) < box.height / 2 + margin

export const overlaps = (a: Box, b: Box, margin = 0): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + margin && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + margin

/** How far a box sticks out of another, horizontally plus vertically. */
export const overhang = (box: Box, outer: Box): number =>
  Math.max(0, Math.abs(box.x - outer.x) + (box.width - outer.width) / 2) +
  Math.max(0, Math.abs(box.y - outer.y) + (box.height - outer.height) / 2)

export const boundsOf = (boxes: readonly Box[]): Box =>
  enclose(
    boxes.flatMap(({ x, y, width, height }) => [
      { x: x - width / 2, y: y - height / 2 },
      { x: x + width / 2, y: y + height / 2 },
    ]),
  )

export function enclose(points: readonly Point[]): Box {
  let left = Infinity
  let top = Infinity
  let right = -Infinity
  let bottom = -Infinity
  for (const { x, y } of points) {
    left = Math.min(left, x)
    right = Math.max(right, x)
    top = Math.min(top, y)
    bottom = Math.max(bottom, y)
  }
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top }
}

const CHORDS_PER_CURVE = 14

function pointOnCurve(a: Point, b: Point, c: Point, d: Point, t: number): Point {
  const s = 1 - t
  return {
    x: s * s * (s * a.x + 3 * t * b.x) + t * t * (3 * s * c.x + t * d.x),
    y: s * s * (s * a.y + 3 * t * b.y) + t * t * (3 * s * c.y + t * d.y),
  }
}

/** Returns points at equal distances along a path. */
export function samplePath({ start, segments }: Path): Point[] {
  // This is the innermost loop. It avoids the helpers above, which are slow because they see many kinds of object.
  let { x, y } = start
  const points = [{ x, y }]
  let untilNext = STEP
  const walkTo = (next: Point): void => {
    const dx = next.x - x
    const dy = next.y - y
    const length = Math.sqrt(dx * dx + dy * dy)
    for (; untilNext <= length; untilNext += STEP)
      points.push({ x: x + (dx * untilNext) / length, y: y + (dy * untilNext) / length })
    untilNext -= length
    x = next.x
    y = next.y
  }
  for (const segment of segments) {
    const from = { x, y }
    if (segment.length === 1) walkTo(segment[0])
    else
      for (let i = 1; i <= CHORDS_PER_CURVE; i += 1)
        walkTo(pointOnCurve(from, segment[0], segment[1], segment[2], i / CHORDS_PER_CURVE))
  }
  return points
}

/** Whether a sampled path turns by an angle within 16 units, and as far back within the next 16. */
export function hasKink(points: readonly Point[], degrees = 20): boolean {
  const span = 16 / STEP
  const headings = points.slice(1).map((point, i) => unitVector(points[i] ?? point, point))
  return headings.some((heading, i) => {
    const side = turnLeft(heading)
    const before = dot(side, headings[Math.max(0, i - span)] ?? heading)
    const after = dot(side, headings[Math.min(headings.length - 1, i + span)] ?? heading)
    return before * after > 0 && Math.min(Math.abs(before), Math.abs(after)) > Math.sin((degrees * Math.PI) / 180)
  })
}
