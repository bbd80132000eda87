import { memo } from 'react'
import { describeMarker, hasLength } from './bands.ts'
import { type ChartColumnLayout, NOTE_HEIGHT } from './column-layout.ts'

/** Marks the conclusion where it happened. Notes stand above their plot, so they cover no data. */
export const ConclusionNotes = memo(function ConclusionNotes({ layout }: { readonly layout: ChartColumnLayout }) {
  return layout.rows.flatMap(({ placedNotes, row, top }) =>
    placedNotes.map(({ label, labelLeft, labelRight, lane, left, marker: note, right }) => {
      // The bracket leaves a gap for a label that lies on it.
      const clamp = (x: number): number => Math.max(left, Math.min(x, right))
      const bracket = `M${left} 13V7H${clamp(labelLeft - 2)}M${clamp(labelRight + 2)} 7H${right}V13`
      return (
        <svg
          key={`${row.id} ${note.text}`}
          className="chart-conclusion"
          style={{ left: layout.left, top: top - (lane + 1) * NOTE_HEIGHT - 2 }}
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
