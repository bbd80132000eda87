import type { ReactNode } from 'react'
import type { Tone } from '../../machine/part.ts'
import './column.css'

/** A part of a column. An `idle` part is drawn empty. The label is shown only where it fits. */
type ColumnPart = readonly [tone: Tone, amount: number, label?: string]

interface ColumnProps {
  /** From the bottom up, each with a tone of its own. */
  readonly parts: readonly ColumnPart[]
  /** The amount that fills the column. */
  readonly scale: number
  /** An amount that is marked with a line, such as a capacity. */
  readonly limit?: number | undefined
  readonly object?: string
  /** Vertical handles, which share the column's scale. */
  readonly children?: ReactNode
}

/** A stacked bar that fills the height left in its box. Hidden from screen readers, so show the amounts as text. */
export function Column({ children, limit, object, parts, scale }: ColumnProps) {
  const percent = (amount: number): string => `${Math.min(100, (100 * amount) / scale).toFixed(1)}%`
  return (
    <div className="amount-column" data-object={object}>
      <div aria-hidden>
        {parts.map(
          ([tone, amount, label]) =>
            amount > 0 && (
              <i key={tone} data-part-tone={tone} style={{ height: percent(amount) }}>
                {label && <span>{label}</span>}
              </i>
            ),
        )}
      </div>
      {limit !== undefined && <u style={{ bottom: percent(limit) }} />}
      {children}
    </div>
  )
}
