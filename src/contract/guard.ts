import { formatNumber, type Millis } from '../base/units.ts'

/** How near a transition is to firing. */
export interface Guard {
  /** From 0 to 1. It is 1 only if the condition holds. */
  readonly progress: number
  /** Counts only: how many more events it takes. */
  readonly missing?: number
  /** Timers only: the time until it expires. */
  readonly timeLeft?: Millis
  /** The present value, in about 14 characters: "3 so far". */
  readonly text: string
  /** Set if `text` gives a level, which other transitions may compare with thresholds of their own. */
  readonly isLevel?: boolean
  /** What else the transition needs: "needs 10 calls". It replaces `text` while the guard is full. */
  readonly blockedBy?: string | undefined
  /** In a population, the state of the nearest member, if the transition has several sources. */
  readonly from?: string
}

/** Guards by transition key. The page ignores one whose source state is not active. */
export type Guards = Readonly<Record<string, Guard | undefined>>

/** A value that equals a strict threshold must not look as if it had passed it. */
const ALMOST_FULL = 0.97

const toProgress = (share: number, isReached: boolean): number =>
  isReached ? 1 : Math.min(ALMOST_FULL, Math.max(0, share || 0))

/** A count that rises by one at a time until it is `needed`. */
export const countGuard = (count: number, needed: number, blockedBy?: string): Guard => ({
  progress: toProgress(count / needed, count >= needed),
  missing: needed - count,
  text: `${formatNumber(count)} so far`,
  blockedBy,
})

/** A level that rises or falls towards a threshold. `isReached` is the engine's own comparison. */
export const levelGuard = (
  text: string,
  value: number,
  [empty, threshold]: readonly [empty: number, threshold: number],
  isReached: boolean,
  blockedBy?: string,
): Guard => ({ progress: toProgress((value - empty) / (threshold - empty), isReached), text, isLevel: true, blockedBy })

/** Formats a countdown in one unit. It rounds up, so that it shows 0 only at the end, but never above `length`. */
export function formatCountdown(left: Millis, length: Millis = Infinity): string {
  const whole = Math.max(0, Math.round(left))
  const count = (unit: Millis): number =>
    Math.min(Math.ceil(whole / unit), Math.max(1, Math.floor(Math.round(length) / unit)))
  if (whole < 10_000) return `${(count(100) / 10).toFixed(1)} s`
  return whole < 120_000 ? `${count(1000)} s` : `${count(60_000)} min`
}

/** A timer that runs from `start` until `due`. All three times are on the same clock. */
export const timerGuard = (start: Millis, due: Millis, now: Millis, blockedBy?: string): Guard => ({
  ...levelGuard(`${formatCountdown(due - now, due - start)} left`, now, [start, due], now >= due, blockedBy),
  isLevel: false,
  timeLeft: due - now,
})

/** Returns the member with the least distance, ignoring those for which it is infinite or NaN. */
export function findNearest<Member>(
  members: Iterable<Member>,
  distanceOf: (member: Member) => number,
): Member | undefined {
  let nearest: Member | undefined
  let least = Infinity
  for (const member of members) {
    const distance = distanceOf(member)
    if (distance < least) {
      nearest = member
      least = distance
    }
  }
  return nearest
}

/** Combines the guards of a population's members: each transition gets that of the member that is nearest to it. */
export function nearestGuards(members: readonly Guards[]): Guards {
  const nearest: Record<string, Guard> = {}
  for (const [key, guard] of members.flatMap((guards) => Object.entries(guards))) {
    const rival = nearest[key]
    if (guard && (!rival || isNearer(guard, rival))) nearest[key] = guard
  }
  return nearest
}

/** Timers of different lengths compare by the time left, because the fuller one need not fire first. */
const isNearer = (guard: Guard, rival: Guard): boolean =>
  (guard.timeLeft ?? guard.missing ?? -guard.progress) < (rival.timeLeft ?? rival.missing ?? -rival.progress)

/** The text that a guard shows. */
export const describeGuard = ({ blockedBy, progress, text }: Guard): string =>
  progress === 1 ? (blockedBy ?? text) : text
