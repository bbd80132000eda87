import './cursor.css'
import type { Millis } from '../../base/units.ts'
import type { TimelineMarker } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import { type ChartColumnLayout, FLAG_LANE_HEIGHT } from './column-layout.ts'
import { TimelineFlag } from './FlagMark.tsx'
import { layoutFlags, overlapsFlag, type PositionedFlag } from './segments.ts'

interface CursorProps {
  readonly layout: ChartColumnLayout
  readonly width: number
  readonly view: TimeRange
  readonly position: Millis
  readonly end: Millis
  readonly cursor: Millis | undefined
  readonly flags: readonly TimelineMarker[]
  /** The ends of the range being selected, in pixels. */
  readonly drag: readonly [number, number] | undefined
}

/** The overlay shared by all charts: the rewound range, action flags, the playback position and the cursor. */
export function Cursor({ layout, width, view, position, end, cursor, flags, drag }: CursorProps) {
  const x = (time: Millis) => ((time - view.from) / (view.to - view.from)) * width
  const now = x(position)
  const at = cursor ?? position
  const placed = layoutFlags(flags, view, width)
  const shown = at >= view.from && at <= view.to
  return (
    <svg className="chart-cursor" width={width} height={layout.total} aria-hidden="true" focusable="false">
      <Rewound from={now} to={x(end)} width={width} bottom={layout.axis} flags={placed} />
      <Flags flags={placed} layout={layout} />
      {drag && (
        <rect
          className="chart-drag"
          x={Math.min(...drag)}
          y={FLAG_LANE_HEIGHT}
          width={Math.abs(drag[1] - drag[0])}
          height={layout.axis - FLAG_LANE_HEIGHT}
        />
      )}
      {cursor !== undefined && now >= 0 && now <= width && (
        <rect
          className="chart-position"
          x={now - 0.5}
          y={FLAG_LANE_HEIGHT}
          width="1"
          height={layout.axis - FLAG_LANE_HEIGHT}
        />
      )}
      {shown && (
        <rect
          className="chart-cursor-line"
          x={x(at) - 0.75}
          y={FLAG_LANE_HEIGHT - 4}
          width="1.5"
          height={layout.axis - FLAG_LANE_HEIGHT + 8}
        />
      )}
    </svg>
  )
}

interface RewoundProps {
  readonly from: number
  readonly to: number
  readonly width: number
  readonly bottom: number
  readonly flags: readonly PositionedFlag[]
}

/** Width of the "rewound" label in pixels. */
const REWOUND_LABEL_WIDTH = 56

/** Dims the part of the run that lies after the playback position. */
function Rewound({ from, to, width, bottom, flags }: RewoundProps) {
  const left = Math.max(0, from)
  const right = Math.min(width, to)
  if (right - left < 1) return null
  const free = flags.every((flag) => !overlapsFlag(flag, right - REWOUND_LABEL_WIDTH, right))
  return (
    <>
      <rect
        className="chart-cover"
        x={left}
        y={FLAG_LANE_HEIGHT}
        width={right - left}
        height={bottom - FLAG_LANE_HEIGHT - 0.5}
      />
      {right - left > REWOUND_LABEL_WIDTH && free && (
        <text className="chart-rewound" x={right - 6} y={FLAG_LANE_HEIGHT - 8} textAnchor="end">
          later
        </text>
      )}
    </>
  )
}

function Flags({ flags, layout }: { flags: readonly PositionedFlag[]; layout: ChartColumnLayout }) {
  const from = layout.strip ? (layout.reference ?? layout.strip).top + layout.strip.height : FLAG_LANE_HEIGHT
  return flags.map((flag, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two actions can have the same time and label
    <g key={i}>
      <line className="chart-act" x1={flag.x} x2={flag.x} y1={from + 2} y2={layout.axis} />
      <TimelineFlag flag={flag} top={6} foot={FLAG_LANE_HEIGHT} />
    </g>
  ))
}
