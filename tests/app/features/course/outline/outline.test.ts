import { expect, test } from 'vitest'
import type { OutlineEntry } from '../../../../../src/app/features/course/outline/outline.ts'
import { tasks as titles } from '../../../../../src/app/features/course/practice/tasks.ts'
import { designOf } from '../../../../../src/contract/design/design-slot.ts'
import type { AnyLab } from '../../../../../src/contract/lab.ts'
import { checkTask } from '../../../../../src/course/check/task-check.ts'
import { withDesignChallenges } from '../../../../../src/course/model/design-challenge.ts'
import { loadAllTasks } from '../../../../../src/labs/task-catalog.ts'
import { testDerivedFile } from '../../../../derived-files.ts'
import { loadAllLabsWithTools } from '../../../../labs/with-tools.ts'

const labs = await Promise.all(
  (await loadAllLabsWithTools()).map(async (lab) => ({
    lab,
    tasks: withDesignChallenges(lab, await loadAllTasks(lab.id)),
  })),
)

const slotTasksOf = (lab: AnyLab) => (lab.designSlot?.all() ?? []).flatMap(({ tasks }) => tasks)

function outlineOf({ lab, tasks }: (typeof labs)[number]): readonly OutlineEntry[] {
  const entries = tasks.map((task): OutlineEntry => {
    const { key } = task
    if (task.kind === 'code') return { kind: 'code', key, title: task.title }
    const numbered = titles.find(({ number }) => number === key)
    const { title = '' } = numbered ?? slotTasksOf(lab).find((each) => each.key === key) ?? {}
    const keys = task.kind === 'diagram' ? task.requirements.map((requirement) => requirement.key) : []
    const fromSlot = keys.filter((name) => slotTasksOf(lab).some((each) => each.key === name))
    const slot = task.kind === 'diagram' && lab.designSlot?.selectedBy(designOf(task.reference)).title
    return {
      kind: numbered ? 'task' : 'design',
      key,
      title,
      ...(slot && { slot }),
      ...(fromSlot.length > 0 && { designs: fromSlot.join(' ') }),
    }
  })
  return [
    ...entries.filter(({ kind }) => kind === 'task'),
    ...lab.challenges.map(({ key, title }) => ({ kind: 'challenge', key, title })),
    ...entries.filter(({ kind }) => kind === 'design'),
    ...entries.filter(({ kind }) => kind === 'code'),
  ]
}

testDerivedFile('src/app/features/course/outline/outline.json', () => {
  const outline = Object.fromEntries(labs.map((each) => [each.lab.id, outlineOf(each)]))
  return `${JSON.stringify(outline, undefined, 2)}\n`
})

test('each task of the course is declared by its lab', () => {
  const declared = labs.flatMap(({ lab, tasks }) => tasks.map(({ key }) => `${lab.id} ${key}`))
  expect(declared).toEqual(expect.arrayContaining(titles.map(({ lab, number }) => `${lab} ${number}`)))
})

test('every task of a design slot is in the outline', () => {
  for (const { lab, tasks } of labs) {
    const required = tasks.flatMap((task) => (task.kind === 'diagram' ? task.requirements.map(({ key }) => key) : []))
    const keys = slotTasksOf(lab).map(({ key }) => key)
    expect(required).toEqual(expect.arrayContaining(keys))
  }
})

test('a design challenge starts from the previous solution, which fails it', () => {
  const { lab, tasks } = labs[0]!
  const task = tasks.find(({ key }) => key === 'backoff')!
  expect(designOf(task.starter)).toBe(slotTasksOf(lab).at(-2)?.solution)
  expect([task.starter, task.reference].map((answer) => checkTask(lab, task, answer).passed)).toEqual([false, true])
})
