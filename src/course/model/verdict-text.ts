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

/** Writes a verdict as one paragraph, with what the page shows in and beside it. */
export function describeVerdict(task: CourseTask, verdict: TaskVerdict): string {
  const { evidence = [], measured = [], readings = [], reference = [], text } = verdict
  const missed = describeMissedGoal(task, verdict)
  const titles = task.kind === 'table' ? [] : task.requirements.map(({ title }) => title)
  const figures = reference.flatMap((theirs, index) =>
    theirs && measured[index] ? `“${titles[index]}”: ${measured[index]} (reference: ${theirs}).` : [],
  )
  return [missed ? `${missed}. ${text}` : text].concat(evidence, figures, readings).join(' ')
}
