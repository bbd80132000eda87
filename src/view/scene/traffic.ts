import { useState } from 'react'
import type { Millis } from '../../base/units.ts'
import {
  computeStreamPhase,
  type LaneMarker,
  type LaneTraffic,
  MAX_ANIMATED_SPEED,
  mixMarkers,
} from '../system/lane-animation.ts'
import { useReducedMotion } from '../system/use-reduced-motion.ts'

/** Messages per wall-clock second at which single markers become streams, and at which they return. */
const STREAM_FROM = 24
const SINGLE_FROM = 16
/** Wall-clock time between the markers of simultaneous messages, which would otherwise look like one. */
const MIN_HEADWAY: Millis = 30
/** The rest of a large burst shares one position, so that its markers do not outlast it by more than this. */
const MAX_LAG: Millis = 900

/** One kind of message. Without `events`, newest first, it is always drawn as a stream. */
export interface Flow extends LaneTraffic {
  readonly events?: readonly (readonly [kind: number, nth: number, at: Millis])[]
}

/** When a message enters a route after its event, and how long it takes to cross, in wall-clock time. */
export type Leg = readonly [delay: Millis, duration: Millis]

export type PlaceMarkers = (leg: Leg, ...flows: readonly Flow[]) => readonly LaneMarker[]

/** Places one marker per message by virtual time. One that has yet to enter the route has a negative position. */
function placeMessages(
  [delay, duration]: Leg,
  { content, events = [], retry, tone }: Flow,
  now: Millis,
  speed: number,
): LaneMarker[] {
  let start = -Infinity
  return events
    .toReversed()
    .map(([kind, nth, at]) => {
      start = Math.min(Math.max(at / speed, start + MIN_HEADWAY), at / speed + MAX_LAG)
      return { key: `${kind} ${nth}`, at: (now / speed - start - delay) / duration, content, retry, tone, duration }
    })
    .filter(({ at }) => at > -0.4 && at < 1)
}

/**
 * Returns the function that puts a scene's traffic on its routes. At a low `rate`, each marker is a simulated message.
 * Otherwise it stands for `perMarker` messages per second.
 */
export function useTraffic(now: Millis, speed: number, rate: number, perMarker: number): PlaceMarkers {
  const reducedMotion = useReducedMotion()
  const [wasDense, setDense] = useState(false)
  const isDense = rate * speed > (wasDense ? SINGLE_FROM : STREAM_FROM)
  if (isDense !== wasDense) setDense(isDense)
  const isStream = isDense || reducedMotion || speed > MAX_ANIMATED_SPEED
  // The offset puts a lone marker that stands still in the middle of its route.
  const phase = computeStreamPhase(now, speed, reducedMotion) + 0.5
  return (leg, ...flows) => {
    if (!isStream && flows.every(({ events }) => events))
      return flows.flatMap((flow) => placeMessages(leg, flow, now, speed))
    return mixMarkers(flows, perMarker, phase)
  }
}
