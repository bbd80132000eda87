import { describe, expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { decodeAnswer, encodeAnswerLink, isAfterReference } from '../../src/course/answers/task-link.ts'
import { challengeTaskKey } from '../../src/course/model/challenge-key.ts'
import { findChallengeTask, toChallengeTask } from '../../src/course/model/challenge-task.ts'
import type { TaskAnswer } from '../../src/course/model/course-task.ts'
import { loadAllLabs } from '../../src/labs/catalog.ts'
import { loadFixtures } from './fixtures.ts'

const labs = await loadAllLabs()

/** A challenge's reference solution stands for a learner's. The key is the one under which the work is stored. */
async function solve(lab: AnyLab): Promise<Record<string, { answer: TaskAnswer; link: string }>> {
  const tasks = (await lab.loadChallenges()).map((challenge) => toChallengeTask(lab, challenge as never))
  return Object.fromEntries(
    tasks.map(({ key, reference }) => [
      key,
      { answer: reference, link: encodeAnswerLink(lab.id, key, reference, false) },
    ]),
  )
}

const releases = await loadFixtures('challenges', async () =>
  Object.fromEntries(await Promise.all(labs.map(async (lab) => [lab.id, await solve(lab)] as const))),
)

describe.each(releases)('challenges of %s', (_, fixture) => {
  test.each(Object.entries(fixture))('%s: the link to each answer opens whole', async (id, solved) => {
    const lab = labs.find((candidate) => candidate.id === id)!
    for (const [key, { answer, link }] of Object.entries(solved)) {
      const query = new URLSearchParams(link.split('?')[1])
      const task = (await findChallengeTask(lab, challengeTaskKey(query.get('challenge')!)))!
      expect(task?.key).toBe(key)
      expect(decodeAnswer(lab, task, query.get('answer')!)).toMatchObject({ answer, problems: [] })
      expect(isAfterReference(query)).toBe(false)
    }
  })
})
