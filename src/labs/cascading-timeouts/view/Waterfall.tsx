import { useRef } from 'react'
import type { Millis } from '../../../base/units.ts'
import { Picker, type PickerSelection } from '../../../view/Picker.tsx'
import { AXIS_TOP_MARGIN, createTimeScale } from '../../../view/time-scale.ts'
import { Grip } from '../../../view/touch/Grip.tsx'
import { useSize } from '../../../view/use-width.ts'
import { RIGHT_MARGIN, TimeColumns } from './TimeColumns.tsx'
import { type TimeLane, TimeLanes } from './TimeLanes.tsx'

/** Minimum and maximum lane height in CSS pixels. */
const MIN = 16
const MAX = 84
/** Space is reserved for this many lanes, so that they do not resize as new ones appear. */
const LANES = 4
const FOOT = 14
/** The axis grows in steps to avoid continuous rescaling. */
const STEP: Millis = 4000
const SHORT_AXES: readonly Millis[] = [250, 500, 1000, 2000]

interface WaterfallProps {
  readonly lanes: readonly TimeLane[]
  readonly now: Millis
  /** Minimum length of the time axis. */
  readonly minDuration: Millis
  /** Whether the time axis is vertical. */
  readonly upright: boolean
  /** Selection state and callbacks for the bars. */
  readonly picking: PickerSelection
}

/** A waterfall chart that starts at time 0 and fills its container. */
export function Waterfall({ lanes, minDuration: min, now, picking, upright }: WaterfallProps) {
  const container = useRef<HTMLDivElement>(null)
  const [width, height] = useSize(container)
  const bars = lanes.flatMap(({ segments }) => segments)
  const needed = 1.15 * Math.max(min, ...bars.map((bar) => bar.to))
  const to = SHORT_AXES.find((axis) => axis >= needed) ?? Math.ceil(needed / STEP) * STEP
  const scale = upright ? createTimeScale(0, to, height, 20, 10) : createTimeScale(0, to, width)
  const rows = Math.max(LANES, lanes.length)
  const row = Math.floor(Math.min(MAX, Math.max(MIN, (height - AXIS_TOP_MARGIN - FOOT) / rows)))
  const drawing = { lanes, to, now, width, cursor: picking.cursor }
  return (
    <div className="waterfall" data-object="waterfall" ref={container}>
      {width > 0 && (
        <Picker {...picking} count={bars.length}>
          {upright ? (
            <TimeColumns {...drawing} y={scale} columns={rows} />
          ) : (
            <TimeLanes {...drawing} from={0} row={row} rows={rows} />
          )}
        </Picker>
      )}
      {width > 0 && (
        <Grip
          param="callTimeout"
          vertical={upright}
          place={(time) => (upright ? 1 - scale(time) / height : scale(time) / width)}
          style={upright ? { left: width - RIGHT_MARGIN } : { top: AXIS_TOP_MARGIN + rows * row, height: 0 }}
        />
      )}
    </div>
  )
}
