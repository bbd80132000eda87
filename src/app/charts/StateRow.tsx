import { memo } from 'react'
import type { Millis } from '../../base/units.ts'
import type { Machine } from '../../machine/machine.ts'
import type { HarmSpan, StateSpan } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import type { RowLayout } from './column-layout.ts'
import { markHarm } from './harm.ts'
import { StateSegments } from './StateSegments.tsx'
import { layoutStateSegments, transientSegments, transitionPositions } from './segments.ts'
import { stateTone } from './tones.ts'

interface StateRowProps {
  readonly machine: Machine | undefined
  readonly spans: readonly StateSpan[]
  readonly harms: readonly HarmSpan[] | undefined
  readonly end: Millis
  readonly view: TimeRange
  readonly width: number
  readonly row: RowLayout
}

/** The state strip above the charts, with a tick at each transition. */
export const StateRow = memo(function StateRow({ machine, spans, harms, end, view, width, row }: StateRowProps) {
  const shown = markHarm({ machine, spans }, harms)
  const segments = layoutStateSegments(shown.spans, end, view, width, (state) => stateTone(shown.machine, state))
  const transient = transientSegments(spans, end, view, width, (state) => stateTone(machine, state))
  // Hide state names if several zero-duration states would be drawn over them.
  const named = transient.length < 2
  return (
    <svg className="chart-strip" width={width} height={row.height} aria-hidden="true" focusable="false">
      <StateSegments
        machine={shown.machine}
        ownTones={shown.ownTones}
        segments={segments}
        y={0}
        height={row.height}
        named={named}
      />
      <StateSegments machine={machine} segments={transient} y={0} height={row.height} />
      {transitionPositions(spans, end, view, width).map((x) => (
        <rect key={x} className="chart-transition" x={x - 0.75} y={0} width="1.5" height="5" />
      ))}
    </svg>
  )
})
