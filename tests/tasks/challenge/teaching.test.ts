import { expect, test } from 'vitest'
import { designOf } from '../../../src/contract/design/design-slot.ts'
import type { Param, ParamValues } from '../../../src/contract/param.ts'
import { readSavedValues } from '../../../src/course/answers/saved-answer.ts'
import { validateAnswer } from '../../../src/course/answers/task-link.ts'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { readProbe } from '../../../src/experiment/condition.ts'
import { runToCondition } from '../../../src/experiment/run-to-condition.ts'
import { loadTasks } from '../../../src/labs/task-catalog.ts'
import { challenges, designChallenges } from './subjects.ts'

const open = (name: string) => challenges.find((each) => each.name === name)!
const openDesign = (name: string) => designChallenges.find((each) => each.name === name)!

test('every challenge explains its solution', () => {
  expect([...challenges, ...designChallenges].filter(({ task }) => !task.explanation).map(({ name }) => name)).toEqual(
    [],
  )
})

test.each([...new Set(challenges.map(({ lab }) => lab))].filter(({ hasLesson }) => hasLesson !== false))(
  '$id asks only for settings that its lesson or the task has introduced',
  async (lab) => {
    const lesson = JSON.stringify(await import(`../../../src/labs/${lab.id}/course/steps.ts`)).toLowerCase()
    const numbered = (await loadTasks(lab.id)).filter(({ kind }) => kind === 'settings')
    const tasks = [...numbered, ...challenges.filter((each) => each.lab === lab).map(({ task }) => task)]
    const untaught = tasks.flatMap(({ background, key, problem, reference, starter }) => {
      const text = `${problem} ${background}`.toLowerCase()
      return Object.keys(reference).flatMap((name) => {
        const { label }: Param = lab.params[name]
        const term = label.toLowerCase().replace(/.*: /, '')
        const isTaught =
          text.includes(term) || lesson.includes(`**${term}**`) || lesson.includes(`"${name.toLowerCase()}"`)
        return isTaught || reference[name] === starter[name] ? [] : `${key}: ${label}`
      })
    })
    expect(untaught).toEqual([])
  },
)

test.each([
  { ...open('distributed-lock/pauses'), choice: { fencing: 'published' } },
  { ...openDesign('distributed-lock/alone'), choice: { fencing: 'published' } },
  { ...open('split-brain/copies'), choice: { votesNeeded: 4 } },
])('the lesson’s answer alone does not solve $name', ({ choice, lab, task }) => {
  expect(checkTask(lab, task, { ...task.starter, ...(choice as ParamValues) }).passed).toBe(false)
})

test('an answer from before a challenge gained a control still passes, from a link and from storage', () => {
  const { lab, task } = open('split-brain/copies')
  const read = validateAnswer(lab, task, { votesNeeded: 4 })
  expect(readSavedValues(lab, task, { votesNeeded: 4 })).toEqual(read)
  expect(checkTask(lab, task, read.answer!).passed).toBe(true)
})

test('a missed cost goal stops while the idle instances run', () => {
  const { lab, task } = open('autoscaling/spike')
  const { position, scenario } = checkTask(lab, task, {
    ...task.starter,
    addStep: 8,
    removeStep: 4,
    cooldownDown: 30_000,
  }).run!
  const run = runToCondition(lab, scenario, { at: position.time }, position.time)!
  expect(readProbe(lab, run, 'desired')).toBeGreaterThan(8)
  expect(readProbe(lab, run, 'cpu')).toBeLessThan(0.3)
})

test.each<[string, ParamValues, string]>([
  ['api-gateway/accounts', { addressRate: 200, userRate: 20 }, 'admit more of the floods'],
  ['api-gateway/three', { guard: 'outlier' }, 'only a small share'],
])('the verdict on %s with %j gives the cause', (name, changes, cause) => {
  const { lab, task } = open(name)
  expect(checkTask(lab, task, { ...task.starter, ...changes }).text).toContain(cause)
})

test.each([
  ['autoscaling/noise', 'reference', /.*entry.*/, '', /“average CPU” is updated but never set, so it starts at zero/],
  ['autoscaling/spike', 'starter', /\/ add/, '/ add 6', /the variable “average CPU” is [5-7]\d/],
  ['gossip/notice', 'reference', /accused/, 'declared dead', /Other nodes usually suspect the crash first/],
] as const)('the verdict on %s gives the cause', (name, base, from, to, cause) => {
  const { lab, task } = openDesign(name)
  expect(checkTask(lab, task, { design: designOf(task[base]).replace(from, to) }).text).toMatch(cause)
})

test('a solved task shows a run that meets its first goal', async () => {
  const { lab } = open('autoscaling/spike')
  const task = (await loadTasks(lab.id))[0]!
  const { position, scenario } = checkTask(lab, task, task.reference).run!
  expect(
    readProbe(lab, runToCondition(lab, scenario, { at: position.time }, position.time)!, 'servedShare'),
  ).toBeGreaterThan(0.95)
})

test('a design challenge for one of several clients says whose diagram it is', () => {
  for (const key of ['clock', 'look', 'alone'])
    expect(openDesign(`distributed-lock/${key}`).task.problem).toContain('client 1')
})
