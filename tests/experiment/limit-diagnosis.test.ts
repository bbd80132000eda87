import { expect, test } from 'vitest'
import type { Challenge } from '../../src/contract/challenge.ts'
import { findFirstOccurrence } from '../../src/experiment/search.ts'
import { presetScenario } from '../../src/scenario/scenario.ts'
import { runChallenge } from '../course/check/runs.ts'
import { crowdingLab as lab } from '../worker/door.ts'

const usual = presetScenario(lab)
const params = { ...usual.params, jamsAfter: 1, rate: 50 }
const reason = /^This run exceeds the limit of 262,144 pending events.* The cause is “Jams after” at 1 call/

test('a challenge that exceeds a resource limit throws and names the responsible setting', () => {
  const challenge = { fixed: {}, solution: params, acts: [], until: 60_000, goals: [] } as unknown as Challenge<never>
  expect(() => runChallenge(lab, challenge, params, 1)).toThrow(reason)
  expect(runChallenge(lab, challenge, usual.params, 1).passed).toBe(true)
})

test('a search does not count a run that exceeds a resource limit as safe', () => {
  expect(() => findFirstOccurrence(lab, { ...usual, params }, 'door.oiled', 60_000)).toThrow(reason)
  expect(findFirstOccurrence(lab, usual, 'door.oiled', 60_000)).toBeUndefined()
})
