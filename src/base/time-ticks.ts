import type { Millis } from './units.ts'

const SECOND = 1000
const MINUTE = 60 * SECOND
const HOUR = 60 * MINUTE
const DAY = 24 * HOUR

/** Upper estimate of a tick label's width per character, in pixels. */
export const CHARACTER_WIDTH = 6.5

const STEPS: readonly Millis[] = [
  1,
  2,
  5,
  10,
  20,
  50,
  100,
  200,
  500,
  ...[1, 2, 5, 10, 15, 30].map((count) => count * SECOND),
  ...[1, 2, 5, 10, 15, 30].map((count) => count * MINUTE),
  ...[1, 2, 4, 12].map((count) => count * HOUR),
  ...[1, 2, 5, 10, 20, 50, 100, 200].map((count) => count * DAY),
]

/** Returns the smallest round interval that keeps ticks `gap` pixels apart when `span` fills `length` pixels. */
export function tickStep(span: Millis, length: number, gap: number): Millis {
  const minimum = (span * gap) / Math.max(1, length)
  return STEPS.find((step) => step >= minimum) ?? Math.ceil(minimum / (500 * DAY)) * 500 * DAY
}

/** Returns the multiples of `step` between `from` and `to`, inclusive. */
export function tickTimes(from: Millis, to: Millis, step: Millis): Millis[] {
  const first = Math.ceil(from / step)
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
}

/** Formats a tick in the largest unit that its step allows: "1.5 s", "10 min", "4 h" or "50 d". */
export function formatTickDuration(at: Millis, step: Millis): string {
  const [size, unit] =
    step >= DAY ? [DAY, 'd'] : step >= HOUR ? [HOUR, 'h'] : step >= MINUTE ? [MINUTE, 'min'] : [SECOND, 's']
  return `${at / size} ${unit}`
}

/** Leading digits of 1, 2 and 5 are at most this factor apart. */
const MAX_ROUNDING = 2.5

/**
 * Returns how many steps make the shortest round duration of at least `min`: one of `digits`, followed by zeros. If no
 * such duration is near, it returns the fewest steps that reach `min`.
 */
export function countStepsToRound(step: Millis, min: Millis, digits: readonly number[]): number {
  const fewest = Math.max(1, Math.ceil(min / step - 1e-6))
  if (fewest === 1) return 1
  const power = Number(`1e${String(Math.floor(fewest * step)).length - 1}`)
  const counts = [power, 10 * power].flatMap((unit) => digits.map((digit) => (digit * unit) / step))
  return counts.find((count) => Number.isInteger(count) && count >= fewest && count <= MAX_ROUNDING * fewest) ?? fewest
}
