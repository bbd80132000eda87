import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'
import { RedrawQueue } from './redraw-scheduler.ts'

interface Row {
  readonly redraw: () => void
}

/** Runs queued chart redraws on animation frames. It requests no frames while the queue is empty. */
export class RedrawScheduler {
  readonly #turns = new RedrawQueue()
  readonly #rows = new Map<string, Row>()
  #frame = 0

  register(key: string, row: Row): void {
    this.#rows.set(key, row)
  }

  unregister(key: string): void {
    this.#rows.delete(key)
    this.#turns.unregister(key)
    if (this.#rows.size > 0) return
    cancelAnimationFrame(this.#frame)
    this.#frame = 0
  }

  request(key: string): void {
    this.#turns.request(key, performance.now())
    this.#wake()
  }

  setVisible(key: string, visible: boolean): void {
    this.#turns.setVisible(key, visible)
    this.#wake()
  }

  /** Redraws every chart immediately, including those off screen. */
  redrawAll(): void {
    for (const { redraw } of this.#rows.values()) redraw()
  }

  redrawVisible(): void {
    for (const [key, { redraw }] of this.#rows) if (this.#turns.isVisible(key)) redraw()
  }

  #wake(): void {
    if (this.#frame === 0 && this.#turns.pending) this.#frame = requestAnimationFrame(this.#tick)
  }

  readonly #tick = (now: number): void => {
    this.#frame = 0
    const key = this.#turns.next(now)
    if (key !== undefined) this.#rows.get(key)?.redraw()
    this.#wake()
  }
}

/** Wall-clock milliseconds without new data after which a paused run is considered idle. */
const IDLE_DELAY_MS = 400

/**
 * Keeps a paused run's charts at the same moment as the text beside them. Off-screen charts follow once the run is idle,
 * because screen readers can still reach their legends.
 */
export function useRedrawWhenIdle(scheduler: RedrawScheduler, playing: boolean, samples: unknown): void {
  useLayoutEffect(() => {
    if (playing || !samples) return
    scheduler.redrawVisible()
    const rested = setTimeout(() => scheduler.redrawAll(), IDLE_DELAY_MS)
    return () => clearTimeout(rested)
  }, [scheduler, playing, samples])
}

/** Returns the value of `latest` as of this chart's last scheduled redraw. Off-screen charts are not updated. */
export function useScheduledValue<Value>(
  scheduler: RedrawScheduler,
  key: string,
  element: RefObject<Element | null>,
  latest: RefObject<Value>,
  changed: unknown,
): Value {
  const [shown, setShown] = useState(latest.current)
  useEffect(() => {
    scheduler.register(key, { redraw: () => setShown(latest.current) })
    const observer = new IntersectionObserver((entries) =>
      scheduler.setVisible(key, entries.at(-1)?.isIntersecting ?? true),
    )
    if (element.current) observer.observe(element.current)
    return () => {
      observer.disconnect()
      scheduler.unregister(key)
    }
  }, [scheduler, key, element, latest])
  // biome-ignore lint/correctness/useExhaustiveDependencies: `changed` signals new data
  useEffect(() => scheduler.request(key), [scheduler, key, changed])
  return shown
}
