import type { AnyLab } from '../../contract/lab.ts'
import { challengeTaskKey } from '../../course/model/challenge-key.ts'
import { findChallengeTask } from '../../course/model/challenge-task.ts'
import type { Course, LabTask } from '../../course/model/task-kinds.ts'
import { loadAllLabs, loadLabs } from '../../labs/catalog.ts'
import { loadCourseTasks } from '../../labs/task-catalog.ts'
import { quoteUntrusted } from '../../scenario/notice.ts'
import { SetpointError } from '../error.ts'
import { requireLab } from '../load.ts'
import { suggestionSuffix } from '../notation.ts'

export const loadLabTasks = async (lab: AnyLab): Promise<Course> =>
  (await loadCourseTasks(lab)).map((task) => ({ lab, task }))

export const loadCourse = async (): Promise<Course> => (await Promise.all((await loadLabs()).map(loadLabTasks))).flat()

/** Returns the tasks of a lab, or all of them. Throws `SetpointError` if the lab has none. */
export function selectLab(course: Course, id: string | undefined): Course {
  const selected = course.filter(({ lab }) => id === undefined || lab.id === id)
  if (selected.length > 0) return selected
  const ids = [...new Set(course.map(({ lab }) => lab.id))]
  throw new SetpointError(`There are no tasks in the lab ${quoteUntrusted(id)}${suggestionSuffix(id ?? '', ids)}`)
}

/** Returns the tasks that `key` or `lab/key` names. Throws `SetpointError` if there are none. */
export function selectTasks(course: Course, name: string): Course {
  const selected = course.filter(({ lab, task }) => name === task.key || name === `${lab.id}/${task.key}`)
  if (selected.length > 0) return selected
  const keys = new Set(course.map(({ lab, task }) => (name.includes('/') ? `${lab.id}/${task.key}` : task.key)))
  const isOneLab = course.every(({ lab }) => lab === course[0]?.lab)
  const where = isOneLab ? ` in the lab ${course[0]?.lab.id}` : ''
  throw new SetpointError(`There is no task ${quoteUntrusted(name)}${where}${suggestionSuffix(name, [...keys])}`)
}

/** Returns the one challenge that `key` or `lab/key` names. Throws `SetpointError` if there is none, or several. */
export async function requireChallenge(id: string | undefined, name: string): Promise<LabTask> {
  const labs = await loadAllLabs()
  const listChallenges = async (lab: AnyLab) =>
    (await lab.loadChallenges()).map(({ key }) => ({
      lab,
      key,
      written: name.includes('/') ? `${lab.id}/${key}` : key,
    }))
  const all = (await Promise.all((id === undefined ? labs : [requireLab(id, labs)]).map(listChallenges))).flat()
  const found = all.filter(({ written }) => written === name)
  if (found.length > 1) {
    const names = found.map(({ lab, key }) => `${lab.id}/${key}`).join(', ')
    throw new SetpointError(`Several labs have the challenge ${quoteUntrusted(name)}, so name one of these: ${names}.`)
  }
  const [first] = found
  if (first) return { lab: first.lab, task: (await findChallengeTask(first.lab, challengeTaskKey(first.key)))! }
  const suffix = suggestionSuffix(name, [...new Set(all.map(({ written }) => written))])
  throw new SetpointError(`There is no challenge ${quoteUntrusted(name)}${id ? ` in the lab ${id}` : ''}${suffix}`)
}

/** Returns the one task that a key names. Throws `SetpointError` if there is none, or one in each of several labs. */
export function requireTask(course: Course, lab: string | undefined, name: string): LabTask {
  const selected = selectTasks(selectLab(course, lab), name)
  if (selected.length === 1) return selected[0]!
  const ids = selected.map((each) => each.lab.id).join(', ')
  throw new SetpointError(`Several labs have the task ${quoteUntrusted(name)}, so name one of these labs too: ${ids}.`)
}
