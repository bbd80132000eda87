import { designOf } from '../../../contract/design/design-slot.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import { isSameAnswer } from '../../../course/answers/same-answer.ts'
import { readOwnAnswer } from '../../../course/answers/saved-answer.ts'
import { TASK_WORK_VERSION, type TaskWork } from '../../../course/answers/task-work.ts'
import type { TaskAnswer } from '../../../course/model/course-task.ts'
import type { CourseTask } from '../../../course/model/task-kinds.ts'
import { showNotice } from '../../state/session/session.ts'
import { saveReplaced } from '../../state/storage/earlier-versions.ts'
import {
  isProgressSaved,
  type LabProgress,
  recordSolvedChallenge,
  selectLabProgress,
  updateProgress,
  useProgress,
} from '../../state/storage/progress.ts'

const isReferenceShown = (lab: string, task: CourseTask): boolean =>
  useProgress.getState().labs[lab]?.referenceShown?.[task.key] === true

/** Whether the reference was shown before an answer was written. A saved answer keeps its own record, or its lack of one. */
export function wasReferenceShownFirst(lab: string, task: CourseTask, answer: TaskAnswer): boolean | undefined {
  const { tasks, earlier } = selectLabProgress(useProgress.getState(), lab)
  const work = tasks?.[task.key]
  if (work?.solution && isSameAnswer(work.solution, answer)) return work.solutionAfterReference
  if (work && isSameAnswer(work.answer, answer)) return work.afterReference
  const version = earlier?.[task.key]?.find((each) => isSameAnswer(each.answer, answer))
  return version?.afterReference ?? isReferenceShown(lab, task)
}

function updateWork(
  lab: string,
  task: CourseTask,
  change: (work: TaskWork | undefined) => Omit<TaskWork, 'version'>,
): void {
  const { tasks } = selectLabProgress(useProgress.getState(), lab)
  updateProgress(lab, { tasks: { ...tasks, [task.key]: { ...change(tasks?.[task.key]), version: TASK_WORK_VERSION } } })
  if (!isProgressSaved())
    showNotice('Your answer could not be saved.', [
      'Browser storage is full or disabled. Use Share to keep it as a link.',
    ])
}

/** Saves the learner's current answer. A task that they have solved stays solved. */
export const saveAnswer = (lab: string, task: CourseTask, answer: TaskAnswer): void =>
  updateWork(lab, task, (work) => ({ ...work, answer, afterReference: isReferenceShown(lab, task) }))

/** Puts another answer in place of the learner's own, which becomes an earlier version. */
export function replaceAnswer(lab: AnyLab, task: CourseTask, answer: TaskAnswer): void {
  const progress = selectLabProgress(useProgress.getState(), lab.id)
  const own = readOwnAnswer(lab, task, progress)
  if (!isSameAnswer(own, task.starter) && !isSameAnswer(own, answer))
    saveReplaced(lab.id, task.key, { answer: own, afterReference: wasReferenceShownFirst(lab.id, task, own) })
  const afterReference = wasReferenceShownFirst(lab.id, task, answer)
  updateWork(lab.id, task, (work) => ({ ...work, answer, afterReference }))
}

/** Saves an answer that passed. The solution of a design challenge also becomes a template of the lab's design editor. */
export function saveSolution(lab: AnyLab, task: CourseTask, solution: TaskAnswer): void {
  const afterReference = wasReferenceShownFirst(lab.id, task, solution)
  updateWork(lab.id, task, (work) => ({
    ...(work ?? { answer: solution, afterReference }),
    solution,
    solutionAfterReference: afterReference,
  }))
  if (task.kind === 'challenge') recordSolvedChallenge(lab.id, task.challenge.key, solution)
  // Numbered tasks can share requirements, so recording those would solve one task with the answer to another.
  if (!lab.designSlot?.all().some(({ tasks }) => tasks.some(({ key }) => key === task.key))) return
  const { designs } = selectLabProgress(useProgress.getState(), lab.id)
  updateProgress(lab.id, { designs: { ...designs, [task.key]: designOf(solution) } })
}

/** An answer that the learner can return to. */
export interface OfferedVersion {
  readonly label: string
  readonly answer: TaskAnswer
}

const reasons = { replaced: 'Replaced', edited: 'Edited but not kept', backup: 'Restored from a backup' } as const

/** Lists a task's passing answer and an editor's earlier versions, without repeats and without the current answer. */
export function listOtherVersions(
  { tasks, earlier }: Partial<LabProgress>,
  editor: string,
  current: TaskAnswer,
): readonly OfferedVersion[] {
  const solution = tasks?.[editor]?.solution
  const all: readonly OfferedVersion[] = [
    ...(solution ? [{ label: 'Your passing answer', answer: solution }] : []),
    ...(earlier?.[editor] ?? []).map(({ answer, time, reason }) => {
      const when = new Date(time).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })
      return { label: `${reasons[reason]}, ${when}`, answer }
    }),
  ]
  return all.filter(
    ({ answer }, index) =>
      !isSameAnswer(answer, current) && index === all.findIndex((other) => isSameAnswer(other.answer, answer)),
  )
}
