import type { Millis } from '../../../base/units.ts'

/** What can keep a client from acquiring, renewing or keeping a lock. The most decisive come first. */
const OBSTACLES = [
  'crash',
  'lateRelease',
  'pause',
  'partition',
  'messageFault',
  'restart',
  'clockStep',
  'slowApi',
  'loss',
] as const

export type Obstacle = (typeof OBSTACLES)[number]

/** The obstacles that a client met in some period, and the values that applied. */
export interface Setback {
  readonly obstacles: readonly Obstacle[]
  /** The TTL of its latest grant or renewal, or 0 if a user's design set the deadline. */
  readonly ttl: Millis
  readonly pauseLength: Millis
  /** The kind of the message that an act dropped or delayed. */
  readonly faultedKind: number
}

/** What Why needs to know about one client. It has no effect on the run. */
export interface ObstacleLog {
  /** Until when each obstacle acted. */
  readonly until: Partial<Record<Obstacle, Millis>>
  ttl: Millis
  renewedAt: Millis
  pausedAt: Millis
  faultedKind: number
  /** The token of the client's latest lock that expired. */
  expiredToken: number | undefined
  /** The latest time that a lock ended without a release from this client. */
  lockLoss: (Setback & { readonly at: Millis; readonly event: number }) | undefined
}

export const createObstacleLog = (): ObstacleLog => ({
  until: {},
  ttl: 0,
  renewedAt: 0,
  pausedAt: 0,
  faultedKind: 0,
  expiredToken: undefined,
  lockLoss: undefined,
})

/** Records a dropped or delayed message. A delay of Infinity is a drop. */
export function recordMessageFault(log: ObstacleLog, kind: number, delay: Millis, now: Millis): void {
  log.faultedKind = kind
  log.until.messageFault = delay === Infinity ? now : now + delay
}

/** Returns the obstacles that acted after `since`, which defaults to the start of the client's latest TTL. */
export const findSetback = (
  { faultedKind, pausedAt, renewedAt, ttl, until }: ObstacleLog,
  now: Millis,
  since: Millis = Math.min(renewedAt, now - ttl),
): Setback => ({
  obstacles: OBSTACLES.filter((obstacle) => (until[obstacle] ?? -Infinity) >= since),
  ttl,
  pauseLength: (until.pause ?? 0) - pausedAt,
  faultedKind,
})

export function recordLockLoss(log: ObstacleLog, now: Millis, event: number): void {
  log.lockLoss = { ...findSetback(log, now), at: now, event }
}
