import { useContext, useLayoutEffect, useRef } from 'react'
import { PlaybackSpeedContext, runAnimationFrom } from '../motion.ts'
import { ToneShape } from '../ToneShape.tsx'
import { type LaneMarker, MAX_ANIMATED_SPEED, STREAM_PERIOD } from './lane-animation.ts'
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
  return markers.map((marker) => (
    <Marker key={marker.key} marker={marker} points={points} isMoving={isMoving && !marker.isHeld} />
  ))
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
  // biome-ignore lint/correctness/useExhaustiveDependencies: the points are compared by value
  useLayoutEffect(() => {
    const total = crossing + 2 * margin
    const timing = { duration: total, iterations: duration ? 1 : Infinity }
    animation.current = element.current?.animate(toKeyframes(points, margin / total), timing)
    return () => {
      // Cancelling rejects this promise.
      animation.current?.finished.catch(() => undefined)
      animation.current?.cancel()
    }
  }, [points.join(), duration])
  useLayoutEffect(() => {
    if (!animation.current) return
    if (isMoving) runAnimationFrom(animation.current, margin + at * crossing, duration ? Infinity : crossing)
    else {
      animation.current.pause()
      animation.current.currentTime = margin + at * crossing
    }
  })
  return (
    <i ref={element} className="sign" data-retry={retry || undefined}>
      {content ?? (tone && <ToneShape tone={tone} />)}
    </i>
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
    opacity: 1,
    offset: margin + ((1 - 2 * margin) * distances[index]!) / (length || 1),
  }))
  if (margin === 0) return moving
  const [first, last] = [moving[0], moving.at(-1)].map((frame) => ({ ...frame, opacity: 0 }))
  return [{ ...first, offset: 0 }, first!, ...moving, last!, { ...last, offset: 1 }]
}
