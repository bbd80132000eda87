import { useState } from 'react'
import type { LabViewProps } from '../../../view/lab-view.ts'
import { useFrequentFrames } from '../../../view/motion.ts'
import { useReducedMotion } from '../../../view/system/use-reduced-motion.ts'

/**
 * Throttles fast-changing view data to four updates per second during playback. At the slowest speed it updates every
 * frame, unless reduced motion is preferred.
 */
export function useThrottledData<Data extends { readonly now: number }>({
  data,
  playing = false,
  speed,
  view,
}: LabViewProps): Data {
  useFrequentFrames(speed <= 0.1 && view === 'microscope')
  const latest = data as Data
  const [shown, setShown] = useState(latest)
  const still = useReducedMotion()
  const holds = playing && (speed > 0.1 || still) && Math.abs(latest.now - shown.now) < 250 * speed
  if (!holds && shown !== latest) setShown(latest)
  return holds ? shown : latest
}
