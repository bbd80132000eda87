import { type RefObject, useEffect, useLayoutEffect, useState } from 'react'
import type { RedrawScheduler } from './redraw-scheduler.ts'
import type { Timeline } from './use-timeline.ts'

/** Wall-clock milliseconds without new data after which a paused run is considered idle. */
const IDLE_DELAY_MS = 400

/**
 * Redraws the charts with the frame that brings their samples. Off-screen charts follow once the run is idle, because
 * screen readers can still reach their legends.
 */
export function useRedraw(scheduler: RedrawScheduler, playing: boolean, samples: Timeline['samples']): void {
  useLayoutEffect(() => {
    const { other, own } = samples
    scheduler.redrawVisible(performance.now(), playing, own && other && other.here.time < own.here.time)
    if (playing) return
    const rested = setTimeout(() => scheduler.redrawAll(), IDLE_DELAY_MS)
    return () => clearTimeout(rested)
  }, [scheduler, playing, samples])
}

/** Returns the value of `latest` as of this chart's last redraw. */
export function useScheduledValue<Value>(
  scheduler: RedrawScheduler,
  key: string,
  element: RefObject<Element | null>,
  latest: RefObject<Value>,
): Value {
  const [shown, setShown] = useState(latest.current)
  useLayoutEffect(() => {
    scheduler.register(key, () => setShown(latest.current))
    return () => scheduler.unregister(key)
  }, [scheduler, key, latest])
  useEffect(() => {
    const observer = new IntersectionObserver((entries) =>
      scheduler.setVisible(key, entries.at(-1)?.isIntersecting ?? true),
    )
    if (element.current) observer.observe(element.current)
    return () => observer.disconnect()
  }, [scheduler, key, element])
  return shown
}
