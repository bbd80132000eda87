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

interface MarkerProps extends Pick<LaneMarkersProps, 'points'> {
  readonly marker: LaneMarker
  readonly isMoving: boolean
}

function Marker({ isMoving, marker: { at, content, duration, retry, tone }, points }: MarkerProps) {
  const element = useRef<HTMLElement>(null)
  const animation = useRef<Animation>(undefined)
  const crossing = duration ?? STREAM_PERIOD
  // biome-ignore lint/correctness/useExhaustiveDependencies: the points are compared by value
  useLayoutEffect(() => {
    const timing = { duration: crossing, iterations: duration ? 1 : Infinity }
    animation.current = element.current?.animate(toKeyframes(points), timing)
    return () => {
      // Cancelling rejects this promise.
      animation.current?.finished.catch(() => undefined)
      animation.current?.cancel()
    }
  }, [points.join(), duration])
  useLayoutEffect(() => {
    if (!animation.current) return
    if (isMoving) runAnimationFrom(animation.current, at * crossing, duration ? Infinity : crossing)
    else {
      animation.current.pause()
      animation.current.currentTime = at * crossing
    }
  })
  return (
    <i ref={element} className="sign" data-retry={retry || undefined}>
      {content ?? (tone && <ToneShape tone={tone} />)}
    </i>
  )
}

/** Keyframes for a constant speed. A marker is transparent before and after them. */
function toKeyframes(points: readonly Point[]): Keyframe[] {
  let length = 0
  const distances = points.map(([x, y], index) => {
    const [fromX, fromY] = points[index - 1] ?? [x, y]
    length += Math.sqrt((x - fromX) * (x - fromX) + (y - fromY) * (y - fromY))
    return length
  })
  return points.map(([x, y], index) => ({
    translate: `${x}px ${y}px`,
    opacity: 1,
    offset: distances[index]! / (length || 1),
  }))
}

/** Decorative icon shown next to a leader's label. */
export const LeaderIcon = () => (
  <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
    <path d="M2 12 1 4l3.5 2.5L7 2l2.5 4.5L13 4l-1 8Z" fill="currentColor" />
  </svg>
)
