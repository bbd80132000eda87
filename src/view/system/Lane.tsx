import { useRef } from 'react'
import { useWidth } from '../use-width.ts'
import { LaneMarkers, type Point } from './LaneMarkers.tsx'
import type { LaneMarker } from './lane-animation.ts'
import './lanes.css'

/** The widths of short lanes in pixels, and how many markers each has room for. */
const MARKER_LIMITS = [
  [30, 1],
  [56, 2],
  [130, 4],
] as const

interface LaneProps {
  /** Left to right (`there`) or right to left (`back`). */
  readonly direction?: 'there' | 'back'
  readonly markers?: readonly LaneMarker[]
  /** True if the lane carries no traffic. */
  readonly idle?: boolean
  /** Highlights the most recently used lane. */
  readonly fresh?: boolean
  /** The name by which lesson text points at the lane. */
  readonly object?: string
  readonly children?: React.ReactNode
}

/** A labeled connection between two components, with markers for messages in transit. */
export function Lane({ children, fresh = false, idle = false, markers = [], object, direction = 'there' }: LaneProps) {
  const lane = useRef<HTMLDivElement>(null)
  const left: Point = [0, 0]
  const width = useWidth(lane)
  const right: Point = [width, 0]
  const shown = markers.slice(0, MARKER_LIMITS.find(([upTo]) => width <= upTo)?.[1])
  return (
    <div
      className="line"
      data-way={direction}
      data-idle={idle || undefined}
      data-fresh={fresh || undefined}
      data-object={object}
    >
      {children !== undefined && <span className="line-words">{children}</span>}
      <div ref={lane} className="lane">
        <span className="wire" />
        {direction === 'there' ? (
          <LaneMarkers markers={shown} points={[left, right]} />
        ) : (
          <LaneMarkers markers={shown.map((marker) => ({ ...marker, at: 1 - marker.at }))} points={[right, left]} />
        )}
      </div>
    </div>
  )
}
