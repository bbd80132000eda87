import { describe, expect, test } from 'vitest'
import { labOf } from '../../src/contract/derive.ts'
import { DESIGN, designOf } from '../../src/contract/design/design-slot.ts'
import type { AnyLab } from '../../src/contract/lab.ts'
import { solveTable } from '../../src/course/check/table-check.ts'
import { checkTask } from '../../src/course/check/task-check.ts'
import type { TaskAnswer } from '../../src/course/model/course-task.ts'
import { findStepChart, findStepPicture, listStepMetrics } from '../../src/course/model/step-screen.ts'
import { formatAnswer, listInputCells } from '../../src/course/model/table-cells.ts'
import type { CourseTask } from '../../src/course/model/task-kinds.ts'
import { loadTasks } from '../../src/labs/task-catalog.ts'

/** Answers that only the tests know. Each is applied on top of the task's reference. */
export interface TestAnswers {
  /** Correct answers that differ from the reference, or the reason why there is none. */
  readonly correct: readonly TaskAnswer[] | string
  /** At least two, by a description of the mistake. `at` bounds the time at which the failing run opens. */
  readonly mistakes: Readonly<
    Record<string, { readonly answer: TaskAnswer; readonly says: RegExp; readonly at?: readonly [number, number] }>
  >
}

const MAX_TEXT_LENGTH = 420
const MAX_HINT_LENGTH = 240

/** Lists what is wrong with a task's declaration. */
export function* checkDeclaration(base: AnyLab, task: CourseTask): Iterable<string> {
  const { problem, explanation, hints, starter, reference, screen } = task
  const lab = labOf(base, task.kind === 'diagram' || task.kind === 'code' ? reference : {})
  if (Math.max(problem.length, explanation.length) > MAX_TEXT_LENGTH) yield 'the problem or explanation is too long'
  if (hints.length < 2 || hints.length > 4) yield 'there must be two to four hints'
  for (const hint of hints) if (hint.length > MAX_HINT_LENGTH) yield `this hint is too long: ${hint}`
  for (const [key, chosen] of Object.entries(task.hintsFor ?? {})) {
    if (task.kind === 'table' || !task.requirements.some((each) => each.key === key)) yield `${key} is no requirement`
    const isValid = typeof chosen === 'string' ? chosen.length <= MAX_HINT_LENGTH : chosen.every((at) => hints[at - 1])
    if (!isValid) yield `the hint for ${key} is missing or too long`
  }
  if (task.kind !== 'table' && String(Object.keys(starter).sort()) !== String(Object.keys(reference).sort()))
    yield 'the starter and the reference name different values'
  if (screen.picture && findStepPicture(lab, screen)?.key !== screen.picture) yield `${screen.picture} is not a view`
  if (screen.diagram && !lab.diagrams.some(({ key }) => key === screen.diagram)) yield `${screen.diagram} is no diagram`
  if (screen.chart !== undefined && !findStepChart(lab, screen)) yield `${screen.chart} is not a chart`
  for (const { probe } of listStepMetrics(lab, screen)) if (!lab.probes[probe]) yield `${probe} is not a probe`
  if (task.kind !== 'diagram' && task.kind !== 'settings') return
  const offered = [...(task.controls ?? []).map(({ param }) => param), ...(task.kind === 'diagram' ? [DESIGN] : [])]
  if (String(offered.sort()) !== String(Object.keys(starter).sort())) yield 'the starter must set exactly the controls'
  if (task.kind === 'diagram' && !lab.designSlot?.review(designOf(starter)).runs) yield 'the starter cannot run'
}

/** A table's reference is what its run shows. */
function referenceOf(lab: AnyLab, task: CourseTask): TaskAnswer {
  if (task.kind !== 'table') return task.reference
  return Object.fromEntries(listInputCells(solveTable(lab, task.table)).map((cell) => [cell.key, formatAnswer(cell)]))
}

/** Proves a lab's tasks: the starter and typical mistakes fail with their cause, and correct answers pass. */
export async function describeTasks(lab: AnyLab, answers: Readonly<Record<string, TestAnswers>>): Promise<void> {
  const tasks = await loadTasks(lab.id)
  test('has test answers for every task', () => {
    expect(tasks.map(({ key }) => key)).toEqual(Object.keys(answers))
  })
  describe.each(tasks.map((task) => [task.key, task] as const))('task %s', (key, task) => {
    const { correct = [], mistakes = {} } = answers[key] ?? {}
    const check = (answer: TaskAnswer) => checkTask(lab, task, { ...referenceOf(lab, task), ...answer })
    const outcomeOf = (answer: TaskAnswer): string => {
      const { passed, text } = check(answer)
      return passed ? 'passed' : text
    }

    test('is complete', () => {
      expect([...checkDeclaration(lab, task)]).toEqual([])
      expect(correct.length).toBeGreaterThan(0)
      expect(Object.keys(mistakes).length).toBeGreaterThanOrEqual(2)
    })

    test('fails the starter', () => {
      const { passed, text } = check(task.starter)
      expect(passed).toBe(false)
      expect(text).not.toMatch(/[{}]|NaN|undefined/)
    })

    test('passes the reference and other correct answers', () => {
      for (const answer of [{}, ...(typeof correct === 'string' ? [] : correct)])
        expect(outcomeOf(answer)).toBe('passed')
    })

    test.each(Object.entries(mistakes))('explains the mistake: %s', (_, { answer, says, at }) => {
      const { passed, text, run } = check(answer)
      expect(text).toMatch(says)
      expect(text).not.toMatch(/[{}]|NaN|undefined/)
      expect(passed).toBe(false)
      if (!at) return
      expect(run?.position.time).toBeGreaterThanOrEqual(at[0])
      expect(run?.position.time).toBeLessThanOrEqual(at[1])
    })
  })
}
