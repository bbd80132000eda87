import type { Tone } from '../../machine/part.ts'
import { ToneShape } from '../ToneShape.tsx'
import './lanes.css'

/** An animated marker for a request or response in transit. */
export interface LaneMarker {
  readonly key: string | number
  /** Position along the lane, from 0 (left) to 1 (right). */
  readonly at: number
  /** Status of a response. Undefined for a request. */
  readonly tone?: Tone | undefined
  /** Draws a request as a ring, which sets retries apart from first attempts. */
  readonly retry?: boolean | undefined
}

/** Draws requests as plain dots and responses with their status shape. */
export function LaneMarkers({ markers }: { readonly markers: readonly LaneMarker[] }) {
  return markers.map(({ at, key, retry, tone }) => (
    <i
      key={key}
      className="sign"
      data-retry={retry || undefined}
      style={{ insetInlineStart: `${(at * 100).toFixed(2)}%` }}
    >
      {tone && <ToneShape tone={tone} />}
    </i>
  ))
}

/** A request marker inside a line of text, which serves as the lane's legend. */
export const RequestSign = ({ retry = false }: { readonly retry?: boolean }) => (
  <i className="sign" data-inline data-retry={retry || undefined} />
)

/** Decorative icon shown next to a leader's label. */
export const LeaderIcon = () => (
  <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
    <path d="M2 12 1 4l3.5 2.5L7 2l2.5 4.5L13 4l-1 8Z" fill="currentColor" />
  </svg>
)
