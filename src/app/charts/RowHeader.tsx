import type { ReactNode } from 'react'
import type { RowLayout } from './column-layout.ts'
import { formatRowTitle } from './row-needs.ts'

/** A row's title, followed by the entries of its legend. */
export function RowHeader({
  layout,
  title,
  children,
}: {
  readonly layout: RowLayout
  readonly title?: string
  readonly children: ReactNode
}) {
  const { header, isLegendBelow, row } = layout
  const { name, unit } = formatRowTitle(row)
  return (
    <div className="chart-label" data-below={isLegendBelow || undefined} style={{ top: -header, height: header - 5 }}>
      <p className="chart-title">
        {title ?? name}
        {unit && <span> {unit}</span>}
      </p>
      {children}
    </div>
  )
}
