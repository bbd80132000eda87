// @vitest-environment happy-dom

import { expect, test } from 'vitest'
import { resolveAssignment } from '../../../../src/api/answers/assignment.ts'
import { loadCourse } from '../../../../src/api/answers/course.ts'
import { assignables, toAssignment } from '../../../../src/app/features/course/teachers/assignable.ts'
import { addFiles, useClassInput } from '../../../../src/app/features/course/teachers/store.ts'

test('everything that a teacher can choose is checked under its own column', async () => {
  const { checked } = await resolveAssignment(await loadCourse(), toAssignment(assignables))
  expect(checked.map(({ lab, task }) => `${lab.id}/${task.key}`).sort()).toEqual(
    assignables.map(({ column }) => column).sort(),
  )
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
