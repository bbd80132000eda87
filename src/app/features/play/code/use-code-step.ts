import { useContext, useEffect, useState } from 'react'
import type { AnyLab } from '../../../../contract/lab.ts'
import type { Solution } from '../../../../contract/solution.ts'
import { DisplayedRunContext } from '../../../state/session/displayed-run.ts'
import { type CodeStep, findLatestStep } from './latest-step.ts'

/** Minimum time between highlights during playback, in milliseconds. Faster changes would flash and be unreadable. */
const HOLD = 800

/** Returns the step to highlight: the latest one while paused, and a sample of them during playback. */
export function useCodeStep(lab: AnyLab, solution: Solution, enabled: boolean): CodeStep | undefined {
  const run = useContext(DisplayedRunContext)
  const [shown, setShown] = useState<{ readonly solution: Solution; readonly step: CodeStep | undefined }>()
  useEffect(() => {
    if (!enabled) return undefined
    let changedAt = -Infinity
    let seenEvent = Infinity
    let previous: string | undefined
    const update = (): void => {
      const { frame, playing } = run.getState()
      if (!frame || (playing && performance.now() - changedAt < HOLD)) return
      const step = findLatestStep(lab, solution, frame, playing ? seenEvent : Infinity)
      const identity = `${step?.event} ${step?.title}`
      seenEvent = frame.position.event
      if (identity === previous) return
      previous = identity
      changedAt = performance.now()
      setShown({ solution, step })
    }
    update()
    return run.subscribe(update)
  }, [run, lab, solution, enabled])
  return enabled && shown?.solution === solution ? shown.step : undefined
}
