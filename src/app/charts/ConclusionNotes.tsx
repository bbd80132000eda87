import { memo } from 'react'
import type { TimeRange } from '../state/session/time-range.ts'
import { describeMarker, hasLength, isInView, listLabelPlaces } from './bands.ts'
import { type ChartColumnLayout, NOTE_HEIGHT } from './column-layout.ts'

interface ConclusionNotesProps {
  readonly layout: ChartColumnLayout
  readonly view: TimeRange
}

/** Marks the conclusion where it happened. Each note has a line of its own above its plot, so it covers no data. */
export const ConclusionNotes = memo(function ConclusionNotes({ layout, view }: ConclusionNotesProps) {
  return layout.rows.flatMap(({ notes, row, top }) =>
    notes.map((note, line) => {
      if (!isInView(note, view)) return null
      const { label, labelLeft, labelRight, left, right } = listLabelPlaces(note, view, layout.width)[0]!
      // The bracket leaves a gap for a label that lies on it.
      const clamp = (x: number): number => Math.max(left, Math.min(x, right))
      const bracket = `M${left} 13V7H${clamp(labelLeft - 2)}M${clamp(labelRight + 2)} 7H${right}V13`
      return (
        <svg
          key={`${row.id} ${note.text}`}
          className="chart-conclusion"
          style={{ left: layout.left, top: top - (notes.length - line) * NOTE_HEIGHT - 1 }}
          width={layout.width}
          height={NOTE_HEIGHT}
          role="img"
          aria-label={`${row.title}: ${describeMarker(note)}`}
        >
          {hasLength(note) ? <path className="chart-bracket" d={bracket} /> : <path d={`M${left - 4} 6h8l-4 7Z`} />}
          <text className="chart-halo" x={(labelLeft + labelRight) / 2} y="7" dy="0.35em" textAnchor="middle">
            {label}
          </text>
        </svg>
      )
    }),
  )
})
