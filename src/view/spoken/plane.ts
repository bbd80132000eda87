import { formatSignificant } from '../../base/units.ts'
import type { Axis, Point, XYPlot } from '../../contract/chart.ts'

const formatPosition = ({ valueAt }: Axis, position: number): string =>
  formatSignificant(valueAt?.(position) ?? position)

/** Tells an XY plot's axes, the ends and the extent of each curve, and the operating point. */
export function describePlane({ curves, here, x, y }: XYPlot): readonly string[] {
  const name = ([across, up]: Point): string => `x ${formatPosition(x, across)}, y ${formatPosition(y, up)}`
  const extent = (axis: Axis, values: readonly number[]): string =>
    `${formatPosition(axis, Math.min(...values))} to ${formatPosition(axis, Math.max(...values))}`
  const lines = curves.map((curve) => {
    const points = curve.points.filter((point) => !point.some(Number.isNaN))
    if (points.length === 0) return `${curve.name}: no value.`
    const xs = points.map(([across]) => across)
    const ys = points.map(([, up]) => up)
    const ends = `starts at ${name(points[0]!)} and ends at ${name(points.at(-1)!)}`
    return `${curve.name}: ${ends}; x spans ${extent(x, xs)}, and y ${extent(y, ys)}.`
  })
  return [`Plot of y, ${y.label}, against x, ${x.label}.`, ...lines, ...(here ? [`Current point: ${name(here)}.`] : [])]
}
