// @vitest-environment happy-dom

import { expect, test } from 'vitest'
import { resolveAssignment } from '../../../../src/api/answers/assignment.ts'
import { loadCourse, requireTask } from '../../../../src/api/answers/course.ts'
import { openTask } from '../../../../src/app/features/course/practice/task/open-task.ts'
import { assignables, toAssignment } from '../../../../src/app/features/course/teachers/assignable.ts'
import { addFiles, useClassInput } from '../../../../src/app/features/course/teachers/store.ts'
import { encodeAnswerLink, toReviewLink } from '../../../../src/course/answers/task-link.ts'

test('everything that a teacher can choose is checked under its own column', async () => {
  const { checked } = await resolveAssignment(await loadCourse(), toAssignment(assignables))
  expect(checked.map(({ lab, task }) => `${lab.id}/${task.key}`).sort()).toEqual(
    assignables.map(({ column }) => column).sort(),
  )
}, 60_000)

test('only the answer that was opened from the gradebook has its learner’s name', async () => {
  const { lab, task } = requireTask(await loadCourse(), undefined, '3.2')
  const open = async (link: string) => (await openTask(lab, new URLSearchParams(link.split('?')[1]))).shared?.learner
  const link = encodeAnswerLink(lab.id, task.key, task.reference)
  expect(await open(`${link}&review=Ada`)).toBe('Ada')
  expect(await open(link)).toBeUndefined()
  expect(await open(toReviewLink(link))).toBeUndefined()
}, 60_000)

test('files and folders with the same name stay apart', () => {
  const add = (...names: readonly string[]): void => addFiles(names.map((name) => new File([], name)))
  add('backup.json', 'backup.json', 'class/a.txt', 'class/b.txt')
  add('backup.json', 'class/a.txt')
  expect(useClassInput.getState().uploads.map(({ files }) => files.map(({ name }) => name).join())).toEqual([
    'backup.json',
    'backup (2).json',
    'class/a.txt,class/b.txt',
    'backup (3).json',
    'class (2)/a.txt',
  ])
})
