import { describe, expect, test } from 'vitest'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { createRandom, findReason, shuffle } from '../mutant.ts'
import { codingLabs, loadCodingSubject, mutateCode } from './mutate.ts'
import { soundCode } from './sound.ts'

/** `npm run bench -- --mutants` checks all of them. */
const SAMPLE_SIZE = 3

const subjects = await Promise.all(codingLabs.map(loadCodingSubject))

describe.each(subjects)('the coding task of $lab.id', (subject) => {
  const { lab, task } = subject

  test('a sample of the mutants that are not listed as sound breaks a rule', () => {
    const wrong = mutateCode(subject).filter((mutant) => !findReason(soundCode[lab.id]!, mutant))
    for (const { change, source } of shuffle(wrong, createRandom(1)).slice(0, SAMPLE_SIZE)) {
      const { passed, text } = checkTask(lab, task, { design: source })
      expect(passed, change).toBe(false)
      expect(text).not.toMatch(/has no method/)
    }
  })
})

test.each([
  ['distributed-lock', 'acquire: this.expire(now) ⇒', 'expiry'],
  ['backpressure', "|| depth === 1) return 'accepting'", 'empty'],
])('%s: the mutant “%s” breaks the rule “%s”', (id, ending, rule) => {
  const subject = subjects.find(({ lab }) => lab.id === id)!
  const { source } = mutateCode(subject).find(({ change }) => change.endsWith(ending))!
  const { failed = -1 } = checkTask(subject.lab, subject.task, { design: source })
  expect(subject.task.requirements[failed]?.key).toBe(rule)
})
