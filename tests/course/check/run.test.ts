import { expect, test } from 'vitest'
import { checkTask } from '../../../src/course/check/task-check.ts'
import { loadCodingSubject } from '../../tasks/code/mutate.ts'

const { lab, task, answers } = await loadCodingSubject('distributed-lock')

test('an invariant fails a class that no rule objects to, from the moment when it is violated', () => {
  const design = answers[0]!.replace('this.lastToken += 1', 'this.lastToken = 1')
  const requirements = task.requirements.filter(({ key }) => key === 'release')
  const { passed, run, text } = checkTask(lab, { ...task, requirements }, { design })
  expect({ passed, text }).toEqual({ passed: false, text: expect.stringMatching(/^The invariant “/) })
  expect(run?.position.time).toBeGreaterThan(500)
})
