import { describe, expect, test } from 'vitest'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { extremeBugs } from './extreme-bugs.ts'
import { codingLabs, loadCodingSubject } from './mutate.ts'

const subjects = await Promise.all(codingLabs.map(loadCodingSubject))

describe.each(subjects)('the coding task of $lab.id', ({ answers: [, alternative], lab, task }) => {
  test.each(Object.entries(extremeBugs[lab.id]!))('fails a class in which %s', (_, [rule, ...replacements]) => {
    const design = replacements.reduce((source, [correct, wrong]) => {
      expect(source).toContain(correct)
      return source.replace(correct, () => wrong)
    }, alternative!)
    const requirements = task.requirements.filter(({ key }) => key === rule)
    const { failed, isHalted, text } = checkTask(lab, { ...task, requirements }, { design })
    expect({ failed, isHalted }, text).toEqual({ failed: 0, isHalted: undefined })
  })
})
