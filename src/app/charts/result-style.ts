import type { CSSProperties } from 'react'

const text = { fill: 'var(--ink-2)', fontSize: 11 }

/** Recharts props shared by the sweep, theory and symptom charts. */
export const resultChartStyle = {
  chart: {
    responsive: true,
    className: 'scaled',
    style: { width: '100%', height: 270 },
    margin: { top: 8, right: 20, bottom: 0, left: 0 },
  },
  grid: { stroke: 'var(--line)', vertical: false, syncWithTicks: true },
  axis: { type: 'number', stroke: 'var(--line-strong)', tick: text },
  legend: {
    verticalAlign: 'top',
    itemSorter: null,
    wrapperStyle: { fontSize: 12, paddingBottom: 8 },
    labelStyle: { color: 'var(--ink-2)' },
  },
  tooltip: {
    isAnimationActive: false,
    separator: ': ',
    contentStyle: {
      background: 'var(--panel)',
      border: '1px solid var(--line-strong)',
      borderRadius: 6,
      fontSize: 12,
      maxWidth: 260,
      whiteSpace: 'normal',
    } satisfies CSSProperties,
    itemStyle: { color: 'var(--ink)', padding: 0 },
  },
  law: {
    stroke: 'var(--ink-2)',
    strokeWidth: 1.5,
    strokeDasharray: '2 3',
    dot: false,
    legendType: 'plainline',
    isAnimationActive: false,
  },
} as const

/** The label of an axis or a reference line. */
export const axisLabel = <const Position extends string>(value: string, position: Position) => ({
  ...text,
  value,
  position,
})

/** Ticks for a logarithmic axis: powers of ten, plus multiples of 2 and 5 if it spans at most three decades. */
export function logScaleTicks(min: number, max: number): number[] {
  const first = Math.floor(Math.log10(min))
  const last = Math.ceil(Math.log10(max))
  const factors = last - first > 3 ? [1] : [1, 2, 5]
  const all = Array.from({ length: last - first + 1 }, (_, n) =>
    factors.map((factor) => Number(`${factor}e${first + n}`)),
  ).flat()
  return all.filter((_, n) => (all[n + 1] ?? Infinity) > min && (all[n - 1] ?? 0) < max)
}
