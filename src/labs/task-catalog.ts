import type { CodingTask } from '../contract/coding-task.ts'
import type { CourseTask } from '../contract/task-kinds.ts'

const loaders = import.meta.glob<readonly CourseTask[]>('./*/lesson/tasks.ts', { import: 'tasks' })
const codingLoaders = import.meta.glob<CodingTask>('./*/lesson/coding.ts', { import: 'codingTask' })

/** Loads a lab's numbered tasks. Only the course's exercises have any. */
export const loadTasks = async (id: string): Promise<readonly CourseTask[]> =>
  (await loaders[`./${id}/lesson/tasks.ts`]?.()) ?? []

/** Loads the task in which the learner writes an exercise's mechanism. */
export const loadCodingTask = async (id: string): Promise<CodingTask | undefined> =>
  codingLoaders[`./${id}/lesson/coding.ts`]?.()

/** Loads a lab's numbered tasks and its coding task. */
export async function loadAllTasks(id: string): Promise<readonly CourseTask[]> {
  const [tasks, coding] = await Promise.all([loadTasks(id), loadCodingTask(id)])
  return coding ? [...tasks, coding] : tasks
}
