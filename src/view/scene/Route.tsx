import { LaneMarkers, type Point } from '../system/LaneMarkers.tsx'
import type { LaneMarker } from '../system/lane-animation.ts'

/** A route of fewer pixels has room for only the first markers of a stream. */
const SHORT_ROUTE = 130
const SHORT_STREAM = 4

interface RouteProps {
  readonly points: readonly Point[]
  readonly markers: readonly LaneMarker[]
  /** A road carries requests, and a dashed arrow returns to the left. Tokens fall without a line. */
  readonly look?: 'road' | 'return' | 'tokens'
  /** Rings each marker with the token that it has taken. */
  readonly hasTokens?: boolean
}

/** A path through a scene, with the messages that travel along it. */
export function Route({ hasTokens, look = 'road', markers, points }: RouteProps) {
  const isShort = Math.abs(points[0]![0] - points.at(-1)![0]) < SHORT_ROUTE
  const shown = isShort ? markers.filter(({ duration }, index) => duration || index < SHORT_STREAM) : markers
  return (
    <div className="scene-route" data-look={look} data-tokens={hasTokens || undefined}>
      <svg width="1" height="1" aria-hidden="true">
        <polyline points={points.join(' ')} />
        {look === 'return' && <path d={`M${points.at(-1)}m-6 0l9-5v10z`} />}
      </svg>
      <LaneMarkers markers={shown} points={points} />
    </div>
  )
}

/** The points of a path that drops from a road and curves back to the left. */
export function turnBack([x, y]: Point, end: Point): readonly Point[] {
  const drop = end[1] - y
  const reach = Math.min(drop, x - end[0])
  const arc = Array.from({ length: 9 }, (_, step): Point => {
    const t = step / 8
    return [x - reach * t * t, y + drop * t * (2 - t)]
  })
  return [...arc, end]
}
