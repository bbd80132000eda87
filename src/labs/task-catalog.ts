import type { CourseTask } from '../contract/task-kinds.ts'

const loaders = import.meta.glob<readonly CourseTask[]>('./*/lesson/tasks.ts', { import: 'tasks' })

/** Loads a lab's numbered tasks. Only the course's exercises have any. */
export const loadTasks = async (id: string): Promise<readonly CourseTask[]> =>
  (await loaders[`./${id}/lesson/tasks.ts`]?.()) ?? []
