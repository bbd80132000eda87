import { createContext, type ReactNode, useContext } from 'react'
import { getPlotTransform, type TimeRange } from '../state/session/time-range.ts'

/** The time range currently shown by the charts. */
export const TimeRangeContext = createContext<TimeRange>({ from: 0, to: 1 })

interface TimeShiftProps {
  /** The time range that the children were rendered for. */
  readonly drawn: TimeRange
  /** Plot width in pixels. */
  readonly width: number
  readonly children: ReactNode
}

/** Aligns already rendered content with the current time range without re-rendering it. */
export function TimeShift({ drawn, width, children }: TimeShiftProps) {
  const view = useContext(TimeRangeContext)
  return (
    <div className="chart-shift" style={{ transform: getPlotTransform(drawn, view, width) }}>
      {children}
    </div>
  )
}
