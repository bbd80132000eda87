import type { Point } from '../system/LaneMarkers.tsx'

/** Returns the point at `fraction` of the way between two points. */
export const between = ([x, y]: Point, [toX, toY]: Point, fraction = 0.5): Point => [
  x + (toX - x) * fraction,
  y + (toY - y) * fraction,
]

/** Spaces `count` points evenly on an ellipse, clockwise from the top. */
export const arrangeRing = (count: number, [x, y]: Point, radiusX: number, radiusY = radiusX): readonly Point[] =>
  Array.from({ length: count }, (_, index) => {
    const angle = (2 * Math.PI * index) / count
    return [x + radiusX * Math.sin(angle), y - radiusY * Math.cos(angle)]
  })

/** Centres `count` points in a rectangle, on the square grid with the largest pitch up to `maxPitch`. */
export function arrangeGrid(
  count: number,
  [left, top, width, height]: readonly [number, number, number, number],
  maxPitch: number,
): { readonly points: readonly Point[]; readonly pitch: number } {
  let columns = 1
  let pitch = 0
  for (let tried = 1; tried <= count; tried += 1) {
    const fit = Math.min(maxPitch, width / tried, height / Math.ceil(count / tried))
    if (fit > pitch) [columns, pitch] = [tried, fit]
  }
  const rows = Math.ceil(count / columns)
  const points = Array.from(
    { length: count },
    (_, index): Point => [
      left + width / 2 + ((index % columns) - (columns - 1) / 2) * pitch,
      top + height / 2 + (Math.floor(index / columns) - (rows - 1) / 2) * pitch,
    ],
  )
  return { points, pitch }
}
