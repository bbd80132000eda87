import type { ReactNode } from 'react'
import './legend.css'

interface LegendProps {
  readonly items: readonly (readonly [sign: ReactNode, meaning: string])[]
  /** Extra explanation shown after the items. */
  readonly note?: string
}

/** A one-line legend shown below a view. */
export function Legend({ note, items }: LegendProps) {
  return (
    <ul className="legend" aria-label="Legend">
      {items.map(([symbol, label]) => (
        <li key={label}>
          {symbol}
          {label}
        </li>
      ))}
      {note !== undefined && <li className="legend-note">{note}</li>}
    </ul>
  )
}

/** A square that is filled like the plotted shapes of a class. */
export const Swatch = ({ className, object }: { readonly className: string; readonly object?: string }) => (
  <svg width="10" height="10" data-object={object} aria-hidden>
    <rect className={className} width="10" height="10" />
  </svg>
)
