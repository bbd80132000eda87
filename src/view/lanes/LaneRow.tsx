import type { Lane, LaneLooks, Period, PeriodLook } from '../../contract/lanes.ts'
import type { TimeScale } from '../time-scale.ts'
import { Marks } from './Marks.tsx'
import './lanes.css'

/** The approximate widths of a label's characters, in pixels. */
const CHAR_WIDTH = 6.9
const NARROW_WIDTH = 4.2
const NARROW = /[1fijlrt,.: ]/g
/** A triangle points at a period's end from below, where it covers no label. */
const POINTER_HEIGHT = 9
/** A lower bar has no room for text. */
const MIN_LABELLED_HEIGHT = 11

export const estimateLabelWidth = (text: string): number =>
  text.length * CHAR_WIDTH - (text.match(NARROW)?.length ?? 0) * (CHAR_WIDTH - NARROW_WIDTH)

/** Returns the first label that fits in a bar of this width. */
export const findFittingLabel = (labels: readonly string[] | undefined, width: number): string | undefined =>
  labels?.find((text) => estimateLabelWidth(text) < width)

interface Placement {
  readonly x: TimeScale
  readonly y: number
  readonly height: number
}

interface LaneRowProps extends Placement, LaneLooks {
  readonly lane: Lane
  /** The name by which lesson text points at the lane. */
  readonly object?: string | undefined
  /** The `item` of the selected period. */
  readonly cursor?: number | undefined
}

/** Draws one lane, for the timeline and for every lab's views. Its name starts at the left edge of the drawing. */
export function LaneRow({ cursor, lane, looks, markLooks = {}, object, ...placement }: LaneRowProps) {
  const { endText, marks = [], name, periods } = lane
  const { x, y } = placement
  const hasPointers = Object.values(markLooks).some(({ shape }) => shape === 'triangle')
  const height = Math.min(
    placement.height,
    Math.max(MIN_LABELLED_HEIGHT + 2, placement.height - (hasPointers ? POINTER_HEIGHT : 0)),
  )
  const pointerY = y + placement.height - POINTER_HEIGHT / 2 + 1
  const middle = y + height / 2
  return (
    <g className="lane" data-object={object}>
      {name && (
        <text x={8} y={middle}>
          {name}
        </text>
      )}
      {Object.entries(looks).flatMap(([state, look]) =>
        groupPeriods(periods.filter((period) => period.state === state)).map((group) => (
          <Bars
            key={`${state} ${group[0]!.item}`}
            periods={group}
            look={look}
            cursor={cursor}
            x={x}
            y={y}
            height={height}
          />
        )),
      )}
      {Object.entries(markLooks).map(([kind, look]) => (
        <Marks
          key={kind}
          look={look}
          points={marks.flatMap((mark) =>
            mark.kind === kind ? [[x(mark.at), look.shape === 'triangle' ? pointerY : middle] as const] : [],
          )}
        />
      ))}
      {endText !== undefined && (
        <text x={x(Math.max(...periods.map(({ to }) => to))) + 10} y={middle}>
          {endText}
        </text>
      )}
    </g>
  )
}

/** The bars of a state share a path, because playback soon replaces each. Only a selectable one needs its own. */
function groupPeriods(periods: readonly Period[]): readonly (readonly Period[])[] {
  if (periods.length === 0) return []
  return periods[0]!.item === undefined ? [periods] : periods.map((period) => [period])
}

/** The top of a bar within its lane, and its height. */
function measureBar({ fill }: PeriodLook, height: number): readonly [top: number, height: number] {
  if (fill === 'line') return [height / 2 - 0.75, 1.5]
  const own = fill === 'underline' ? Math.max(3, Math.round(height / 9)) : height
  return [height - own, own]
}

interface BarsProps extends Placement {
  readonly periods: readonly Period[]
  readonly look: PeriodLook
  readonly cursor: number | undefined
}

function Bars({ cursor, height, look, periods, x, y }: BarsProps) {
  const { item, state } = periods[0]!
  const [top, rise] = measureBar(look, height)
  const outlines = periods.map(({ from, to }) => {
    const left = Math.round(x(from))
    return `M${left} ${y + top}H${Math.max(left + 1, Math.round(x(to)))}v${rise}H${left}z`
  })
  const texts = (rise < MIN_LABELLED_HEIGHT ? [] : periods).flatMap(({ from, labels, to, labelEnd = to }) => {
    const text = findFittingLabel(labels, x(labelEnd) - x(from))
    return text === undefined ? [] : { text, centre: Math.round((x(from) + x(labelEnd)) / 2) }
  })
  return (
    <g
      data-fill={look.fill}
      data-tone={look.tone}
      data-object={state}
      data-item={item}
      data-cursor={item === undefined ? undefined : item === cursor}
    >
      <path d={outlines.join('')} />
      {[...texts.entries()].map(([position, { centre, text }]) => (
        <text key={position} x={centre} y={y + height / 2}>
          {text}
        </text>
      ))}
    </g>
  )
}

/** A short bar for a legend. */
export function PeriodSign(look: PeriodLook) {
  const [top, rise] = measureBar(look, 10)
  return (
    <svg className="lane" width="12" height="12" aria-hidden>
      <g data-fill={look.fill} data-tone={look.tone}>
        <path d={`M1 ${1 + top}h10v${rise}H1z`} />
      </g>
    </svg>
  )
}
