import type { Unit } from '../../../../base/units.ts'
import type { Tone } from '../../../../machine/part.ts'

/** An axis of a heat map. */
export interface HeatMapAxis {
  readonly label: string
  readonly unit: Unit
  readonly values: readonly number[]
  /** The parameter's value in the current run. */
  readonly current: number
}

/** A cell of a heat map. */
export interface HeatMapCell {
  readonly tone: Tone | undefined
  /** The result as text, for tooltips and screen readers. */
  readonly description: string
  readonly content: React.ReactNode
  /** Whether the goals are met. A boundary is drawn between passing and failing neighbours. */
  readonly met?: boolean
}

/** A theoretical boundary, as a polyline in parameter values. */
export interface TheoryLine {
  readonly label: string
  readonly points: readonly (readonly [x: number, y: number])[]
}

/** Display data for a predefined or user-defined two-parameter sweep. */
export interface HeatMapData {
  readonly title: string
  readonly x: HeatMapAxis
  readonly y: HeatMapAxis
  /** In row-major order, starting at the smallest values. */
  readonly cells: readonly HeatMapCell[]
  readonly classes: readonly { readonly label: string; readonly tone: Tone }[]
  readonly theoryLines: readonly TheoryLine[]
}

/** Returns SVG paths for the boundaries that apply to these settings. Cell centres are at (column, −row). */
export const theoryPaths = ({
  theoryLines,
  x,
  y,
}: HeatMapData): readonly { readonly label: string; readonly d: string }[] =>
  theoryLines
    .filter(({ points }) => !points.flat().some(Number.isNaN))
    .map(({ label, points }) => ({
      label,
      d: `M${points.map(([across, up]) => `${fractionalIndex(x.values, across)} ${-fractionalIndex(y.values, up)}`).join('L')}`,
    }))

/** Returns an SVG path along the edges between passing and failing cells. Cell centres are at (column, −row). */
export function goalBoundaryPath(cells: readonly Pick<HeatMapCell, 'met'>[], columns: number): string {
  const edges = cells.flatMap(({ met }, index) => {
    if (met === undefined) return []
    const column = index % columns
    const corner = `M${column + 0.5} ${-Math.floor(index / columns) - 0.5}`
    return [
      column + 1 < columns && cells[index + 1]?.met === !met ? `${corner}v1` : '',
      cells[index + columns]?.met === !met ? `${corner}h-1` : '',
    ]
  })
  return edges.join('')
}

/**
 * Returns a value's fractional index on an axis: 1.5 is halfway between the second and third values. The result is
 * clamped to half a cell beyond each end.
 */
export function fractionalIndex(values: readonly number[], value: number): number {
  const last = values.length - 1
  const after = values.findIndex((item) => item >= value)
  const upper = after < 0 ? last : Math.max(1, after)
  const low = values[upper - 1] ?? 0
  const high = values[upper] ?? 1
  // Interpolate logarithmically where possible, because axes are often geometric.
  const share = low > 0 && value > 0 ? Math.log(value / low) / Math.log(high / low) : (value - low) / (high - low)
  return Math.min(last + 0.5, Math.max(-0.5, upper - 1 + share))
}
