import type { ReactNode } from 'react'
import type { Millis } from '../base/units.ts'
import type { Tone } from '../machine/part.ts'
import type { TimeScale } from './time-scale.ts'
import './timeline.css'

/** How the periods of one state are drawn. An `underline` is a thin bar along the bottom of the others. */
export interface PeriodLook {
  readonly fill: 'tint' | 'solid' | 'dashed' | 'empty' | 'underline'
  readonly tone: Tone
}

export interface Period {
  /** The key of its look, by which lesson text can also point at it. */
  readonly state: string
  readonly from: Millis
  readonly to: Millis
  /** Longest first. The first that fits before `labelEnd`, or else before `to`, is drawn. */
  readonly labels: readonly string[]
  readonly labelEnd?: Millis
}

interface TimeRowProps {
  readonly name: string
  readonly object?: string | undefined
  readonly y: number
  readonly height: number
  readonly x: TimeScale
  /** By state, from back to front. */
  readonly looks: Readonly<Record<string, PeriodLook>>
  readonly periods: readonly Period[]
}

/** The approximate width of a label's character, and the space around a label, in pixels. */
export const CHAR_WIDTH = 6.2
const MARGIN = 6

/** A named row of a timeline. The bars of a state share a path and reuse labels, because playback soon replaces each. */
export function TimeRow({ height, looks, name, object, periods, x, y }: TimeRowProps) {
  const bars = Object.entries(looks).map(([state, { fill, tone }]) => {
    const rise = fill === 'underline' ? Math.max(3, Math.round(height / 9)) : height
    const texts: ReactNode[] = []
    let path = ''
    for (const { from, labels, to, labelEnd = to } of periods.filter((period) => period.state === state)) {
      const left = Math.round(x(from))
      path += `M${left} ${y + height}v-${rise}H${Math.max(left + 1, Math.round(x(to)))}v${rise}z`
      const label = labels.find(({ length }) => length * CHAR_WIDTH < x(labelEnd) - left - MARGIN)
      if (label === undefined) continue
      texts.push(
        <text key={texts.length} x={left + 4} y={y + height / 2}>
          {label}
        </text>,
      )
    }
    return (
      path && (
        <g key={state} data-fill={fill} data-tone={tone} data-object={state}>
          <path d={path} />
          {texts}
        </g>
      )
    )
  })
  return (
    <g className="time-row" data-object={object}>
      <text x={8} y={y + height / 2}>
        {name}
      </text>
      <path d={`M${x(-Infinity)} ${y + height / 2}H${x(Infinity)}`} />
      {bars}
    </g>
  )
}

/** A short bar for a legend. */
export const PeriodSign = ({ fill, tone }: PeriodLook) => (
  <svg className="time-row" width="18" height="12" aria-hidden>
    <g data-fill={fill} data-tone={tone}>
      <path d={`M0 12v-${fill === 'underline' ? 3 : 12}h18V12z`} />
    </g>
  </svg>
)
