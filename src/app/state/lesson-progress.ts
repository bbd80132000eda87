import type { Lesson } from '../../contract/lesson-step.ts'
import { selectLabProgress, updateProgress, useProgress } from './progress.ts'

/** Records a visit to a step. The lesson is finished once all of its steps have been visited. */
export function recordStepVisit(lab: string, { steps }: Lesson, index: number): void {
  const { tourStep, tourDone, visited: known } = selectLabProgress(useProgress.getState(), lab)
  const isVisited = (key: string, i: number): boolean => i === index || (known ? known[key] === true : i <= tourStep)
  const keys = steps.map(({ key }) => key).filter(isVisited)
  updateProgress(lab, {
    opened: true,
    tourStep: index,
    visited: { ...known, ...Object.fromEntries(keys.map((key) => [key, true])) },
    ...(!tourDone && keys.length === steps.length && { tourDone: true }),
  })
}
