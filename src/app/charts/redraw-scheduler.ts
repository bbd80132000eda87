/** Minimum wall-clock milliseconds between redraws of one chart. */
const MIN_REDRAW_INTERVAL_MS = 220

/** Orders redraws: one chart per animation frame, oldest request first, each at most every 220 ms. */
export class RedrawQueue {
  #waiting = new Map<string, number>()
  #drawn = new Map<string, number>()
  #hidden = new Set<string>()

  /** Requests a redraw. Repeated requests keep their position in the queue. */
  request(key: string, at: number): void {
    if (!this.#waiting.has(key)) this.#waiting.set(key, at)
  }

  /** Records whether a chart is on screen. Redraws of off-screen charts wait until they are visible. */
  setVisible(key: string, visible: boolean): void {
    if (visible) this.#hidden.delete(key)
    else this.#hidden.add(key)
  }

  isVisible(key: string): boolean {
    return !this.#hidden.has(key)
  }

  unregister(key: string): void {
    this.#waiting.delete(key)
    this.#drawn.delete(key)
    this.#hidden.delete(key)
  }

  /** Dequeues the next chart that is due, if any, and records it as drawn at `at`. */
  next(at: number): string | undefined {
    let chosen: string | undefined
    let since = Number.POSITIVE_INFINITY
    for (const [key, asked] of this.#waiting) {
      if (this.#hidden.has(key) || at - (this.#drawn.get(key) ?? Number.NEGATIVE_INFINITY) < MIN_REDRAW_INTERVAL_MS)
        continue
      if (asked >= since) continue
      chosen = key
      since = asked
    }
    if (chosen === undefined) return undefined
    this.#waiting.delete(chosen)
    this.#drawn.set(chosen, at)
    return chosen
  }

  /** Whether a visible chart is waiting. */
  get pending(): boolean {
    for (const key of this.#waiting.keys()) if (!this.#hidden.has(key)) return true
    return false
  }
}
