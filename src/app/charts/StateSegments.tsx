import type { Machine } from '../../machine/machine.ts'
import type { ShownStates } from './harm.ts'
import type { StateSegment } from './segments.ts'
import { toneColour, toneFill } from './series-style.ts'
import { stateLabel, stateTone } from './tones.ts'

interface StateSegmentsProps {
  readonly machine: Machine | undefined
  /** A harmed state keeps its own colour above a band of the harm's, which another state may have. */
  readonly ownTones?: ShownStates['ownTones']
  readonly segments: readonly StateSegment[]
  readonly y: number
  readonly height: number
  /** Shows state names in segments that are wide enough. */
  readonly named?: boolean
}

/** Average character width of bold 11 px text. */
const CHAR_WIDTH = 6.4
const INSET = 10
const BAND_HEIGHT = 5

/** A machine's states over time, as coloured and hatched segments. */
export function StateSegments({ machine, ownTones, segments, y, height, named = false }: StateSegmentsProps) {
  return segments.map(({ x, width, state }) => {
    const bandTone = stateTone(machine, state)
    const tone = ownTones?.[state] ?? bandTone
    const label = stateLabel(machine, state)
    const labelWidth = label.length * CHAR_WIDTH
    const ink = `var(--${tone === 'refused' ? 'failed' : tone}-ink)`
    return (
      <g key={x}>
        <rect x={x} y={y} width={width} height={height} fill={toneFill(tone)} />
        {bandTone !== tone && (
          <rect x={x} y={y + height - BAND_HEIGHT} width={width} height={BAND_HEIGHT} fill={toneFill(bandTone)} />
        )}
        {named && width >= labelWidth + 2 * INSET && (
          <>
            <rect x={x + INSET - 4} y={y} width={labelWidth + 8} height={height} fill={toneColour(tone)} />
            <text className="chart-state" x={x + INSET} y={y + height / 2} dy="0.35em" fill={ink}>
              {label}
            </text>
          </>
        )}
      </g>
    )
  })
}
