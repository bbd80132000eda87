import type { Millis } from '../../base/units.ts'

/** Minimum wall-clock time between redraws during playback, when dragging a slider brings new data in every frame. */
const MIN_REDRAW_INTERVAL: Millis = 200

/** Redraws a column's visible charts together, so that they share one layout and paint with the rest of the page. */
export class RedrawScheduler {
  readonly #redraws = new Map<string, () => void>()
  readonly #hidden = new Set<string>()
  #drawnAt: Millis = -Infinity
  #hasWaited = false

  register(key: string, redraw: () => void): void {
    this.#redraws.set(key, redraw)
  }

  unregister(key: string): void {
    this.#redraws.delete(key)
    this.#hidden.delete(key)
  }

  /** Records whether a chart is on screen. One that scrolls into view catches up at once. */
  setVisible(key: string, visible: boolean): void {
    if (!visible) this.#hidden.add(key)
    else if (this.#hidden.delete(key)) this.#redraws.get(key)?.()
  }

  /** Redraws every chart, including those off screen. */
  redrawAll(): void {
    for (const redraw of this.#redraws.values()) redraw()
  }

  /**
   * Reports new data at wall-clock time `now`. A playing run may skip it, because more will follow. If the data of a
   * comparison's other run trails, it waits for one more report, so that both runs are drawn up to the same time.
   */
  redrawVisible(now: Millis, playing: boolean, isOtherBehind = false): void {
    if (playing && now - this.#drawnAt < MIN_REDRAW_INTERVAL) return
    this.#hasWaited = playing && isOtherBehind && !this.#hasWaited
    if (this.#hasWaited) return
    this.#drawnAt = now
    for (const [key, redraw] of this.#redraws) if (!this.#hidden.has(key)) redraw()
  }
}
