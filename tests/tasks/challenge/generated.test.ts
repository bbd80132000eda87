import { expect, test } from 'vitest'
import { checkRequirements } from '../../../src/course/check/requirements.ts'
import { sampleOf } from '../../sample.ts'
import { createRandom, shuffle } from '../mutant.ts'
import { builderChallenges, challenges, designChallenges } from './subjects.ts'
import { listSweeps } from './sweeps.ts'

// `npm run bench -- --challenges` checks all of them.
test.each(sampleOf(listSweeps(1), 20))(
  '$name ($kind) rejects a generated answer that is not listed as sound',
  async ({ candidates }) => {
    const wrong = shuffle(candidates, createRandom(1)).find(({ reason }) => !reason)!
    expect(await wrong.passes(), wrong.change).toBe(false)
  },
)

const extended = [...challenges, ...builderChallenges, ...designChallenges].filter(({ task }) =>
  task.requirements.some(({ checks }) => checks.length > 0),
)

// The contracts of labs and design slots test the references against the goals.
test.each(extended)('the reference of $name ($task.kind) passes its further runs', ({ lab, task }) => {
  const { text } = checkRequirements({ lab, task, answer: task.reference }, task.requirements)
  expect(text).toMatch(/met every requirement/)
})
