import type { Chart } from '../../contract/chart.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import type { AxisRange } from './range.ts'
import type { ChartPoint } from './samples.ts'

export type Corner = 'bottom-right' | 'top-left' | 'top-right' | 'bottom-left'

const CORNERS: readonly Corner[] = ['bottom-right', 'top-left', 'top-right', 'bottom-left']

/** The citation of each theoretical curve that has data, such as "expected (Demers et al. 1987)". */
export function formatTheoryCitation({ series }: Chart, rows: readonly ChartPoint[]): string {
  return series
    .filter(({ probe, theory }) => theory !== undefined && rows.some((row) => typeof row[probe] === 'number'))
    .map(({ label, theory }) => `${label} (${theory})`)
    .join(', ')
}

/** The corner with the fewest data points. A corner is two fifths of the plot's width and a third of its height. */
export function emptiestCorner(
  rows: readonly ChartPoint[],
  probes: readonly string[],
  view: TimeRange,
  range: AxisRange,
): Corner {
  const crowd: Record<Corner, number> = { 'bottom-right': 0, 'top-left': 0, 'top-right': 0, 'bottom-left': 0 }
  for (const row of rows) {
    const x = (row.time - view.from) / (view.to - view.from)
    const side = x < 0 || x > 1 ? undefined : x <= 0.4 ? 'left' : x >= 0.6 ? 'right' : undefined
    if (!side) continue
    for (const probe of probes) {
      const value = row[probe]
      if (value === null || value === undefined) continue
      const y = (value - range.bottom) / (range.top - range.bottom)
      if (y <= 1 / 3) crowd[`bottom-${side}`] += 1
      else if (y >= 2 / 3) crowd[`top-${side}`] += 1
    }
  }
  return CORNERS.reduce((best, corner) => (crowd[corner] < crowd[best] ? corner : best))
}
