import { memo } from 'react'
import type { TimeRange } from '../state/session/time-range.ts'
import { describeMarker, hasLength, layoutNotes } from './bands.ts'
import { type ChartColumnLayout, NOTE_HEIGHT } from './column-layout.ts'

interface ConclusionNotesProps {
  readonly layout: ChartColumnLayout
  readonly view: TimeRange
}

/** Marks the conclusion where it happened. Notes stand above their plot, so they cover no data. */
export const ConclusionNotes = memo(function ConclusionNotes({ layout, view }: ConclusionNotesProps) {
  return layout.rows.flatMap(({ notes, row, top }) =>
    layoutNotes(notes, view, layout.width).map(({ label, labelLeft, labelRight, left, marker, right }) => (
      <svg
        key={`${row.id} ${marker.at} ${marker.text}`}
        className="chart-conclusion"
        style={{ left: layout.left, top: top - NOTE_HEIGHT }}
        width={layout.width}
        height={NOTE_HEIGHT}
        role="img"
        aria-label={`${row.title}: ${describeMarker(marker)}`}
      >
        {hasLength(marker) ? (
          <path className="chart-bracket" d={`M${left} 20v-4.5H${right}v4.5`} />
        ) : (
          <path d={`M${left - 4} 14.5h8l-4 6Z`} />
        )}
        <text x={(labelLeft + labelRight) / 2} y="11.5" textAnchor="middle">
          {label}
        </text>
      </svg>
    )),
  )
})
