import type { Tone } from '../../machine/part.ts'
import { recordStop, startTracking, type Tracking } from '../tracking.ts'
import { nextCallNumber, type Requests } from './calls.ts'
import type { CallContext } from './hooks.ts'

interface TrackingWorld {
  readonly requests: Requests
  readonly tracking: Tracking
}

const NO_PARTS: readonly number[] = []

/** Follows the next call that is created, starting at the picture's `object`. */
export function trackNextCall({ requests, tracking }: TrackingWorld, { now }: CallContext, object: string): void {
  requests.reservedNumber = nextCallNumber(requests)
  startTracking(tracking, requests.reservedNumber, { at: now, object, parts: [], text: 'was sent' })
}

export const isTracked = ({ requests, tracking }: TrackingWorld, row: number): boolean =>
  tracking.id !== undefined && tracking.id === requests.calls.number[row]

/** Records a stop if `row` is the tracked call. */
export function trackCall(
  world: TrackingWorld,
  row: number,
  { now }: CallContext,
  object: string,
  text: string,
  parts = NO_PARTS,
  outcome?: Tone,
): void {
  if (isTracked(world, row)) recordStop(world.tracking, { at: now, object, parts: [...parts], text, outcome })
}
