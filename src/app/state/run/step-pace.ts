import type { Millis } from '../../../base/units.ts'

/** The share of the main thread's time that showing playback steps should take at most. The rest is left for input. */
const BUSY_SHARE = 0.25
/** A drag redraws its slider at every move of the pointer, so playback gives up half of its share. */
const DRAG_SHARE = BUSY_SHARE / 2
/** With longer steps, a marker would first appear halfway along its route. */
const MAX_STEP_INTERVAL: Millis = 250
/** The median of this many steps ignores a garbage collection or a hidden tab. */
const SAMPLES = 5

/** Spaces playback steps further apart on a device that is slow to show them. Virtual time keeps its speed. */
export class StepPace {
  #costs: readonly Millis[] = Array<Millis>(SAMPLES).fill(0)

  /** Records the wall-clock time from a step's arrival until it was painted. */
  record(cost: Millis): void {
    this.#costs = [...this.#costs.slice(1), cost]
  }

  /** Returns the time between steps for a view that asks for `least`. One that asks for 0 moves only by steps. */
  stretch(least: Millis, isDragging = false): Millis {
    const median = this.#costs.toSorted((a, b) => a - b)[(SAMPLES - 1) / 2] ?? 0
    const share = isDragging ? DRAG_SHARE : BUSY_SHARE
    return least === 0 ? 0 : Math.max(least, Math.min(MAX_STEP_INTERVAL, median / share))
  }
}
