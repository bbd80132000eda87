import type { CodingTask } from '../course/model/coding-task.ts'
import { addFurtherRuns } from '../course/model/further-requirements.ts'
import type { FurtherRuns } from '../course/model/further-run.ts'
import type { CourseTask } from '../course/model/task-kinds.ts'

/** The labs of the course's exercises. Only they have `course/tasks.ts`. */
const EXERCISES: readonly string[] = [
  'circuit-breaker',
  'rate-limiting',
  'distributed-lock',
  'backpressure',
  'autoscaling',
  'gossip',
  'health-checks',
]

/** The labs that end with a project. Like the exercises, they have `course/coding.ts`. */
const PROJECTS: readonly string[] = [
  'thundering-herd',
  'cascading-timeouts',
  'split-brain',
  'api-gateway',
  'deployment-controller',
  'traffic-shaper',
]

/** Loads a lab's numbered tasks. */
export const loadTasks = async (id: string): Promise<readonly CourseTask[]> =>
  EXERCISES.includes(id) ? (await import(`./${id}/course/tasks.ts`)).tasks : []

/** Loads the task in which the learner writes a lab's mechanism. */
export const loadCodingTask = async (id: string): Promise<CodingTask | undefined> =>
  [...EXERCISES, ...PROJECTS].includes(id) ? (await import(`./${id}/course/coding.ts`)).codingTask : undefined

/** Loads a lab's numbered tasks and its coding task. */
export async function loadAllTasks(id: string): Promise<readonly CourseTask[]> {
  const [tasks, coding] = await Promise.all([loadTasks(id), loadCodingTask(id)])
  return coding ? [...tasks, coding] : tasks
}

/** The labs that have `course/further-runs.ts`. */
const WITH_FURTHER_RUNS: readonly string[] = [
  ...EXERCISES,
  'split-brain',
  'api-gateway',
  'deployment-controller',
  'feedback-loops',
]

async function loadFurtherRuns(id: string): Promise<FurtherRuns | undefined> {
  if (id === 'system') return (await import('./builder-further-runs.ts')).furtherRuns
  return WITH_FURTHER_RUNS.includes(id) ? (await import(`./${id}/course/further-runs.ts`)).furtherRuns : undefined
}

/** Completes a challenge or a design challenge before it is shown or checked. Other tasks stay as they are. */
export async function withFurtherRuns<Task extends CourseTask>(id: string, task: Task): Promise<Task> {
  const runs = await loadFurtherRuns(id)
  return runs ? addFurtherRuns(task, runs) : task
}
