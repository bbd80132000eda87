import { isSameJson } from '../../../../../base/json.ts'
import { summarizeProblems } from '../../../../../base/salvage.ts'
import type { AnyLab } from '../../../../../contract/lab.ts'
import { readOwnAnswer } from '../../../../../course/answers/saved-answer.ts'
import { decodeAnswer, isAfterReference } from '../../../../../course/answers/task-link.ts'
import { challengeTaskKey } from '../../../../../course/model/challenge-key.ts'
import { findChallengeTask } from '../../../../../course/model/challenge-task.ts'
import type { TaskAnswer } from '../../../../../course/model/course-task.ts'
import { listRevealedTasks } from '../../../../../course/model/design-challenge.ts'
import type { CourseTask } from '../../../../../course/model/task-kinds.ts'
import { loadCourseTasks } from '../../../../../labs/task-catalog.ts'
import { resetStudy } from '../../../../state/run/compare.ts'
import { clearExplanation } from '../../../../state/run/inspection.ts'
import { suspendPlayback } from '../../../../state/run/playback.ts'
import { leaveLesson } from '../../../../state/session/lesson.ts'
import { showNotice } from '../../../../state/session/session.ts'
import {
  recordShownReferences,
  selectLabProgress,
  updateProgress,
  useProgress,
} from '../../../../state/storage/progress.ts'
import { loadModule } from '../../../../ui/module-loading.ts'

/** What a task's address names. */
export interface OpenedTask {
  /** Undefined if the lab has no such task. */
  readonly task: CourseTask | undefined
  /** The answer that came with the link. */
  readonly shared: TaskAnswer | undefined
  /** Whether the link asks for the answer to be checked at once. */
  readonly checks: boolean
}

async function findTask(lab: AnyLab, query: URLSearchParams): Promise<CourseTask | undefined> {
  const challenge = query.get('challenge')
  if (challenge !== null) return loadModule(() => findChallengeTask(lab, challengeTaskKey(challenge)))
  const tasks = await loadModule(() => loadCourseTasks(lab))
  const task = tasks.find(({ key }) => key === query.get('task'))
  if (task) recordShownReferences(lab.id, listRevealedTasks(lab, tasks, task))
  return task
}

/** Stops whatever the page ran before, and loads the task that a link's query names. */
export async function openTask(lab: AnyLab, query: URLSearchParams): Promise<OpenedTask> {
  leaveLesson()
  resetStudy()
  clearExplanation()
  suspendPlayback()
  updateProgress(lab.id, { opened: true })
  const task = await findTask(lab, query)
  const checks = query.has('check')
  const packed = query.get('answer')
  if (!task || packed === null) return { task, shared: undefined, checks }
  const { answer, problems } = decodeAnswer(lab, task, packed)
  if (problems.length > 0) {
    const title = answer ? 'Part of the answer in this link was ignored.' : 'The answer in this link cannot be opened.'
    showNotice(title, summarizeProblems(problems))
  }
  const own = readOwnAnswer(lab, task, selectLabProgress(useProgress.getState(), lab.id))
  // A table's reference comes from its run.
  const isReference = answer !== undefined && task.kind !== 'table' && isSameJson(answer, task.reference)
  if (answer && !isSameJson(answer, own) && (isAfterReference(query) ?? isReference))
    recordShownReferences(lab.id, [task.key])
  return { task, shared: answer, checks }
}
