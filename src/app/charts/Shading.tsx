import type { TimelineMarker } from '../../worker/protocol.ts'
import type { TimeRange } from '../state/session/time-range.ts'
import { hasLength, isInView, toPixels } from './bands.ts'
import type { ChartColumnLayout } from './column-layout.ts'

interface ShadingProps {
  readonly markers: readonly TimelineMarker[]
  readonly layout: ChartColumnLayout
  readonly view: TimeRange
}

/** More dotted lines than this would read as a grid. */
const MAX_LINES = 6

/** A setting that stays changed is the new normal, and so is a fault of the whole run, so only its start is marked. */
const isShaded = (marker: TimelineMarker): boolean =>
  hasLength(marker) && ((marker.isFault && marker.at > 0) || marker.end !== Infinity)

/** Carries the actions into the rows below: periods are shaded, and other actions have a dotted line. */
export function Shading({ markers, layout: { left, rows, total, width }, view }: ShadingProps) {
  const shown = markers.filter((marker) => isInView(marker, view))
  const periods = shown.filter(isShaded)
  const faults = periods.filter(({ isFault }) => isFault)
  // Other periods would hide where a fault begins and ends.
  const shaded = faults.length > 0 ? faults : periods
  const startsShade = (marker: TimelineMarker): boolean =>
    shaded.includes(marker) && !shaded.some(({ at, end = at }) => at < marker.at && marker.at <= end)
  const dotted = shown
    .flatMap((marker) =>
      [...(startsShade(marker) ? [] : [marker.at]), ...(marker.steps ?? [])].map((at) => ({
        at,
        text: marker.text,
      })),
    )
    .filter((instant) => instant.at > 0 && isInView(instant, view))
    .slice(-MAX_LINES)
  const plots = rows.filter(({ isApart }) => !isApart)
  const pathOf = (marker: TimelineMarker): string => {
    const span = toPixels(marker, view, width)
    const closing = (top: number): string =>
      shaded.includes(marker) ? `H${Math.max(span.right, span.left + 1)}V${top}Z` : ''
    return plots.map(({ top, height }) => `M${span.left} ${top}v${height}${closing(top)}`).join('')
  }
  return (
    <svg className="chart-shading" style={{ left }} width={width} height={total} aria-hidden="true" focusable="false">
      <path className="chart-period" d={shaded.map(pathOf).join('')} />
      <path className="chart-act" d={dotted.map(pathOf).join('')} />
    </svg>
  )
}
