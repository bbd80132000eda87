import type { Point } from '../../contract/chart.ts'
import type { MarkLook } from '../../contract/lanes.ts'
import './lanes.css'

/** Path commands that draw each shape around the current point, with the radius `r`. */
const outlines: Readonly<Record<MarkLook['shape'], (r: number) => string>> = {
  dot: (r) => `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0`,
  diamond: (r) => `m0 ${-r - 1}l${r + 1} ${r + 1} ${-r - 1} ${r + 1} ${-r - 1} ${-r - 1}z`,
  cross: (r) => `m${-r} ${-r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`,
  triangle: (r) => `m0 ${-r - 1}l${r + 1} ${2 * r + 1}h${-2 * r - 2}z`,
  restart: (r) => `m${r} 1.5a${r + 0.3} ${r + 0.3} 0 1 1 0 -3m.5 -3v3.2h-3.2`,
}

interface MarksProps {
  readonly look: MarkLook
  /** In pixels. */
  readonly points: readonly Point[]
  readonly radius?: number
}

/** Draws the events of one kind, as one path. */
export function Marks({ look: { shape, tone }, points, radius = 3.5 }: MarksProps) {
  if (points.length === 0) return null
  const outline = outlines[shape](radius)
  const path = points.map(([x, y]) => `M${x.toFixed(1)} ${y.toFixed(1)}${outline}`).join('')
  return <path className="event-mark" data-shape={shape} data-tone={tone} d={path} />
}

/** One mark for a legend. */
export const MarkSign = (look: MarkLook) => (
  <svg width="12" height="12" aria-hidden>
    <Marks look={look} points={[[6, 6]]} />
  </svg>
)
