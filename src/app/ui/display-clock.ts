import type { Millis } from '../../base/units.ts'
import { holdAnimations } from '../../view/motion.ts'

let heldTime: Millis | undefined
let offset: Millis = 0

/** The wall-clock time by which diagrams pace their changes. It never runs backwards. */
export const readDisplayClock = (): Millis => heldTime ?? performance.now() + offset

/** Moves the display clock forward and holds it there, together with the markers. A clip is recorded in such steps. */
export function stepDisplayClock(elapsed: Millis): void {
  heldTime = readDisplayClock() + elapsed
  holdAnimations(true)
}

/** Lets the display clock run on from where it was held. */
export function releaseDisplayClock(): void {
  offset = readDisplayClock() - performance.now()
  heldTime = undefined
  holdAnimations(false)
}
