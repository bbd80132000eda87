import type { Curve, Point } from './geometry.ts'

const format = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`

/** Returns the SVG paths of an arrow: its line, and a head for a line of that width. */
export function drawArrow(curves: readonly Curve[], width: number, headLength: number): { line: string; head: string } {
  const [start, first, second, tip] = curves.at(-1)!
  const length = Math.hypot(tip.x - second.x, tip.y - second.y) || 1
  const heading = { x: (tip.x - second.x) / length, y: (tip.y - second.y) / length }
  const shift = ({ x, y }: Point, back: number, aside = 0): Point => ({
    x: x - heading.x * back - heading.y * aside,
    y: y - heading.y * back + heading.x * aside,
  })
  const base = shift(tip, headLength)
  const shaft = [...curves.slice(0, -1), [start, first, shift(second, headLength), base]]
  const wing = width / 2 + headLength * 0.4
  return {
    line: `M${format(curves[0]![0])}${shaft.map((curve) => `C${curve.slice(1).map(format).join(' ')}`).join('')}`,
    head: `M${format(tip)}L${format(shift(base, 0, wing))}L${format(shift(base, 0, -wing))}z`,
  }
}
