import { useContext, useLayoutEffect, useRef } from 'react'
import { useSameValue } from '../memo-by-value.ts'
import { PlaybackSpeedContext, runAnimationFrom } from '../motion.ts'
import { ToneShape } from '../ToneShape.tsx'
import {
  assignElements,
  type LaneMarker,
  MAX_ANIMATED_SPEED,
  type MarkerElements,
  STREAM_PERIOD,
} from './lane-animation.ts'
import { useReducedMotion } from './use-reduced-motion.ts'
import './lanes.css'

/** A position in pixels. */
export type Point = readonly [x: number, y: number]

interface LaneMarkersProps {
  /** Here, `at` runs from the first point to the last. */
  readonly markers: readonly LaneMarker[]
  readonly points: readonly Point[]
}

/** Draws requests as plain dots and responses with their status shape. They move without layout or painting. */
export function LaneMarkers({ markers, points }: LaneMarkersProps) {
  const speed = useContext(PlaybackSpeedContext)
  const isMoving = !useReducedMotion() && speed > 0 && speed <= MAX_ANIMATED_SPEED
  const path = useSameValue(points)
  return useMarkerElements(markers).map(([element, marker]) => (
    <Marker key={element} marker={marker} points={path} isMoving={isMoving && !marker.isHeld} />
  ))
}

/** Pairs each marker with the React key of its element, in an order in which no element has to move in the document. */
export function useMarkerElements<Item extends Pick<LaneMarker, 'key'>>(
  markers: readonly Item[],
): readonly (readonly [element: number, marker: Item])[] {
  const elements = useRef<MarkerElements>(new Map())
  const assigned = assignElements(markers, elements.current)
  elements.current = assigned
  return markers.map((marker) => [assigned.get(marker.key)!, marker] as const).sort(([a], [b]) => a - b)
}

/**
 * The browser repaints the page when an animation starts or ends. A single message therefore waits unseen for this long
 * at both ends of its route, so that its animation starts and is removed during a playback step.
 */
const MARGIN_MS = 500

interface MarkerProps extends Pick<LaneMarkersProps, 'points'> {
  readonly marker: LaneMarker
  readonly isMoving: boolean
}

function Marker({ isMoving, marker: { at, content, duration, retry, tone }, points }: MarkerProps) {
  const element = useRef<HTMLElement>(null)
  const animation = useRef<Animation>(undefined)
  const crossing = duration ?? STREAM_PERIOD
  const margin = duration ? MARGIN_MS : 0
  useLayoutEffect(() => {
    const total = crossing + 2 * margin
    const timing = { duration: total, iterations: duration ? 1 : Infinity }
    animation.current = element.current?.animate(toKeyframes(points, margin / total), timing)
    return () => {
      // Cancelling rejects this promise.
      animation.current?.finished.catch(() => undefined)
      animation.current?.cancel()
    }
  }, [points, duration, crossing, margin])
  useLayoutEffect(() => {
    if (!animation.current) return
    if (isMoving) runAnimationFrom(animation.current, margin + at * crossing, duration ? Infinity : crossing)
    else {
      animation.current.pause()
      animation.current.currentTime = margin + at * crossing
    }
  })
  // A step only changes the marker's position, so React can skip its content.
  return useSameValue(
    <i ref={element} className="sign" data-retry={retry || undefined}>
      {content ?? (tone && <ToneShape tone={tone} />)}
    </i>,
  )
}

/** Keyframes for a constant speed. The marker is transparent during the first and last `margin` of the animation. */
function toKeyframes(points: readonly Point[], margin: number): Keyframe[] {
  let length = 0
  const distances = points.map(([x, y], index) => {
    const [fromX, fromY] = points[index - 1] ?? [x, y]
    length += Math.sqrt((x - fromX) * (x - fromX) + (y - fromY) * (y - fromY))
    return length
  })
  const moving = points.map(([x, y], index) => ({
    // Chromium repaints the page when an animated `translate` property is restyled, but not for `transform`.
    transform: `translate(${x}px, ${y}px)`,
    offset: margin + ((1 - 2 * margin) * distances[index]!) / (length || 1),
  }))
  const first = moving[0]!
  const last = moving.at(-1)!
  // The browser computes a style for each property of each keyframe, so each names only what changes there.
  // The first names both, because a clip copies the properties that it lists.
  const shown = [{ ...first, opacity: 1 }, ...moving.slice(1, -1), { ...last, opacity: 1 }]
  if (margin === 0) return shown
  return [
    { ...first, opacity: 0, offset: 0 },
    { opacity: 0, offset: first.offset },
    ...shown,
    { opacity: 0, offset: last.offset },
    { ...last, opacity: 0, offset: 1 },
  ]
}
