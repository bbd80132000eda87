import { describe, expect, test } from 'vitest'
import type { AnyLab } from '../../src/contract/lab.ts'
import { decodeAnswer, encodeAnswerLink, isAfterReference } from '../../src/course/answers/task-link.ts'
import { challengeTaskKey } from '../../src/course/model/challenge-key.ts'
import { findChallengeTask } from '../../src/course/model/challenge-task.ts'
import type { TaskAnswer } from '../../src/course/model/course-task.ts'
import { loadAllLabs } from '../../src/labs/catalog.ts'
import { loadFixtures } from './fixtures.ts'

const labs = await loadAllLabs()

/** A challenge's reference solution stands for a learner's. The key is the one under which the work is stored. */
function solve(lab: AnyLab): Record<string, { answer: TaskAnswer; link: string }> {
  const tasks = lab.challenges.map(({ key }) => findChallengeTask(lab, challengeTaskKey(key))!)
  return Object.fromEntries(
    tasks.map(({ key, reference }) => [
      key,
      { answer: reference, link: encodeAnswerLink(lab.id, key, reference, false) },
    ]),
  )
}

const releases = await loadFixtures('challenges', () => Object.fromEntries(labs.map((lab) => [lab.id, solve(lab)])))

describe.each(releases)('challenges of %s', (_, fixture) => {
  test.each(Object.entries(fixture))('%s: the link to each answer opens whole', (id, solved) => {
    const lab = labs.find((candidate) => candidate.id === id)!
    for (const [key, { answer, link }] of Object.entries(solved)) {
      const query = new URLSearchParams(link.split('?')[1])
      const task = findChallengeTask(lab, challengeTaskKey(query.get('challenge')!))!
      expect(task?.key).toBe(key)
      expect(decodeAnswer(lab, task, query.get('answer')!)).toMatchObject({ answer, problems: [] })
      expect(isAfterReference(query)).toBe(false)
    }
  })
})
