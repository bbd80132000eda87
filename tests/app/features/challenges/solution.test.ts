import { expect, test } from 'vitest'
import { isSameSubmission, submittedSettings } from '../../../../src/app/features/challenges/solution.ts'
import { challengeScenario } from '../../../../src/app/state/challenge-scenario.ts'
import type { AnyLab } from '../../../../src/contract/lab.ts'
import type { ParamValues } from '../../../../src/contract/param.ts'
import { rateLimiting } from '../../../../src/labs/rate-limiting/lab.ts'
import { Session } from '../../../../src/worker/session.ts'

const lab: AnyLab = rateLimiting

test.each(lab.challenges)('the verdict of $key outlasts its own run, but not a change of settings', (challenge) => {
  const solution = challenge.solution as ParamValues
  const frame = new Session([lab], () => 0).handle({
    id: 0,
    kind: 'open',
    scenario: challengeScenario(lab, challenge, solution, 1),
    position: { time: challenge.until, event: Infinity },
  })
  const shown = submittedSettings(lab, challenge, frame)
  expect(isSameSubmission(lab, challenge, solution, shown)).toBe(true)
  expect(isSameSubmission(lab, challenge, {}, shown)).toBe(false)
})
