import { DESIGN } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { CourseTask } from '../model/task-kinds.ts'
import { toChallengeAnswer } from './challenge-answer.ts'
import { type ReadAnswer, validateAnswer } from './task-link.ts'
import { TASK_WORK_VERSION, type TaskWork } from './task-work.ts'

/** The part of a lab's progress that holds answers. */
export interface SavedAnswers {
  readonly tasks?: Readonly<Record<string, TaskWork>> | undefined
  /** The settings that solved a challenge, by its key. */
  readonly solved?: Readonly<Record<string, TaskAnswer>> | undefined
  /** The designs that passed a design slot's tasks, by key. */
  readonly designs?: Readonly<Record<string, string>> | undefined
}

/** Reads stored values as an answer. Code of any length is kept, so that the editor can say if it is too long to run. */
export function readSavedValues(lab: AnyLab, task: CourseTask, values: TaskAnswer): ReadAnswer {
  const code = task.kind === 'code' ? values[DESIGN] : undefined
  return typeof code === 'string' ? { answer: { [DESIGN]: code }, problems: [] } : validateAnswer(lab, task, values)
}

/**
 * Returns the learner's answer to a task. Until they edit it, that is the latest design with which they passed one of its
 * requirements, the settings with which they solved a challenge, or else the starter.
 */
export function readOwnAnswer(
  lab: AnyLab,
  task: CourseTask,
  { tasks, solved, designs = {} }: SavedAnswers,
): TaskAnswer {
  const work = tasks?.[task.key]
  if (work?.version === TASK_WORK_VERSION) return readSavedValues(lab, task, work.answer).answer ?? task.starter
  if (task.kind === 'challenge') return toChallengeAnswer(lab, task, solved?.[task.challenge.key] ?? {})
  const passed = task.kind === 'diagram' ? task.requirements.findLast(({ key }) => key in designs) : undefined
  return passed ? { ...task.starter, [DESIGN]: designs[passed.key] ?? '' } : task.starter
}

/** Returns the answer that solved a task, if it is solved. */
export function readPassingAnswer(
  lab: AnyLab,
  task: CourseTask,
  { tasks, solved }: SavedAnswers,
): TaskAnswer | undefined {
  if (task.kind !== 'challenge') return tasks?.[task.key]?.solution
  const settings = solved?.[task.challenge.key]
  return settings && toChallengeAnswer(lab, task, settings)
}
