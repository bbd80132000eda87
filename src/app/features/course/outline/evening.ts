import type { Progress } from '../../../../course/answers/progress.ts'
import { listOutline, type OutlineItem } from './outline.ts'

/** The labs of the short path, each with the one task in which the learner draws its mechanism. */
const EVENING = { 'circuit-breaker': '1.1', 'rate-limiting': '2.2', 'distributed-lock': '3.2', backpressure: '4.1' }

/** Lists one evening's worth of the course: a lesson and a task from each of four labs. */
export const listEvening = (progress: Progress): readonly (OutlineItem & { readonly lab: string })[] =>
  Object.entries(EVENING).flatMap(([lab, task]) =>
    listOutline(lab, progress)
      .filter(({ key, kind }) => kind === 'lesson' || (kind === 'task' && key === task))
      .map((item) => ({ ...item, lab })),
  )
