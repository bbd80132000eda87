import type { Lesson } from '../../../contract/lesson-step.ts'
import { isLessonDone, type LabProgress, selectLabProgress, updateProgress, useProgress } from './progress.ts'

/**
 * Returns the index of the first step whose goal is not met, or -1. A finished lesson has none, even if it has gained a
 * goal since.
 */
const findOpenGoal = (steps: Lesson['steps'], progress: LabProgress): number =>
  isLessonDone(progress) ? -1 : steps.findIndex(({ key, turn }) => turn && !progress.goalsMet?.[key])

/** Records that the goal of a step has been met. */
export function recordGoalMet(lab: string, { steps }: Lesson, step: string): void {
  const progress = selectLabProgress(useProgress.getState(), lab)
  const goalsMet = { ...progress.goalsMet, [step]: true }
  updateProgress(lab, { goalsMet, openGoal: findOpenGoal(steps, { ...progress, goalsMet }) })
}

/** Records a visit to a step. */
export function recordStepVisit(lab: string, { steps }: Lesson, index: number): void {
  const progress = selectLabProgress(useProgress.getState(), lab)
  const { tourStep, tourDone, visited: known } = progress
  const isVisited = (key: string, i: number): boolean => i === index || (known ? known[key] === true : i <= tourStep)
  const keys = steps.map(({ key }) => key).filter(isVisited)
  updateProgress(lab, {
    opened: true,
    tourStep: index,
    openGoal: findOpenGoal(steps, progress),
    visited: { ...known, ...Object.fromEntries(keys.map((key) => [key, true])) },
    ...(!tourDone && keys.length === steps.length && { tourDone: true }),
  })
}
