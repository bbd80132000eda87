import { expect, test } from 'vitest'
import { decodeAnswer, encodeAnswerLink } from '../../../src/course/answers/task-link.ts'
import type { CourseTask } from '../../../src/course/model/task-kinds.ts'
import { circuitBreaker as lab } from '../../../src/labs/circuit-breaker/lab.ts'
import { loadTasks } from '../../../src/labs/task-catalog.ts'

const [diagram, , settings] = (await loadTasks(lab.id)) as [CourseTask, CourseTask, CourseTask]

const packed = (answer: object): string =>
  new URLSearchParams(encodeAnswerLink(lab.id, '1.1', answer as never).split('?')[1]).get('answer') ?? ''

test('a link carries an answer unchanged', () => {
  const answer = { design: 'stateDiagram-v2\n  state "≥ 3 & <b>#" as Open' }
  expect(decodeAnswer(lab, diagram, packed(answer))).toEqual({ answer, problems: [] })
  expect(decodeAnswer(lab, settings, packed(settings.reference))).toEqual({ answer: settings.reference, problems: [] })
})

test('a link cannot change the problem, and each ignored value is named', () => {
  const { answer, problems } = decodeAnswer(
    lab,
    settings,
    packed({ lock: true, threads: 1, sectionTime: '1', arrivalRate: 0 }),
  )
  expect(answer).toEqual({ ...settings.starter, lock: true })
  expect(problems.join()).toMatch(/“threads”.*“sectionTime”.*“arrivalRate”/)
})

test.each([
  ['', /damaged/],
  [packed(diagram.reference).slice(0, -9), /damaged/],
  [packed([]), /damaged/],
  [packed({}).replace('1.', '2.'), /another version/],
])('the answer “%s” is rejected', (value, problem) => {
  expect(decodeAnswer(lab, diagram, value)).toEqual({ answer: undefined, problems: [expect.stringMatching(problem)] })
})
