import { memo } from 'react'
import type { TimeRange } from '../state/session/time-range.ts'
import type { StateHistory } from './chart-props.ts'
import type { RowLayout } from './column-layout.ts'
import { RowHeader } from './RowHeader.tsx'
import { fitsName, StateSegments } from './StateSegments.tsx'
import { layoutStateSegments, transientSegments } from './segments.ts'
import { toneFill } from './series-style.ts'
import { TimeAxis } from './TimeAxis.tsx'
import { stateLabel, stateTone } from './tones.ts'

interface StateRowProps extends StateHistory {
  readonly layout: RowLayout
  readonly view: TimeRange
  /** The states over the whole time range, in words for screen readers. */
  readonly summary: string
  readonly left: number
  readonly width: number
}

/** A machine's states over time. The legend names those that are too short to hold their name. */
export const StateRow = memo(function StateRow({
  title,
  machine,
  spans,
  end,
  view,
  left,
  width,
  layout,
  summary,
}: StateRowProps) {
  const { top, height } = layout
  const toneOf = (state: string) => stateTone(machine, state)
  const segments = layoutStateSegments(spans, end, view, width, toneOf)
  const transient = transientSegments(spans, end, view, width, toneOf)
  const named = new Set(segments.filter((segment) => fitsName(machine, segment)).map(({ state }) => state))
  const unnamed = new Set([...segments, ...transient].map(({ state }) => state).filter((state) => !named.has(state)))
  return (
    <div className="chart-row chart-states" style={{ top, height }}>
      <RowHeader layout={layout} title={title}>
        {[...unnamed].map((state) => (
          <p key={state} className="chart-series">
            <svg className="chart-mark" width="12" height="12" aria-hidden="true" focusable="false">
              <rect x="1" y="1" width="10" height="10" rx="1" fill={toneFill(toneOf(state))} />
            </svg>
            {stateLabel(machine, state)}
          </p>
        ))}
      </RowHeader>
      <div className="chart-plot" role="img" aria-label={summary || title} style={{ left, width, height }}>
        <svg className="chart-strip" width={width} height={height} aria-hidden="true" focusable="false">
          <StateSegments machine={machine} segments={segments} y={0} height={height} named={named} />
          <StateSegments machine={machine} segments={transient} y={0} height={height} />
        </svg>
        {layout.hasAxis && <TimeAxis width={width} />}
      </div>
    </div>
  )
})
