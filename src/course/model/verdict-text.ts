import type { CourseTask } from './task-kinds.ts'
import type { TaskVerdict } from './task-run.ts'

/** Returns the index of the goal or requirement that a verdict is about, or -1. */
export const findMissedGoal = (verdict: TaskVerdict | undefined): number =>
  verdict?.failed ?? verdict?.explained ?? verdict?.met?.indexOf(false) ?? -1

/** Names the goal or requirement that a verdict is about. The page and the CLI both lead with it. */
export function describeMissedGoal(task: CourseTask, verdict: TaskVerdict): string | undefined {
  const missed = task.kind === 'table' ? undefined : task.requirements[findMissedGoal(verdict)]
  return missed && `${verdict.isHalted ? 'Stopped while checking' : 'Missed'} “${missed.title}”`
}
