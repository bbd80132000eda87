import { expect, test } from 'vitest'
import { readWorkbenchAnswer } from '../../../../../src/app/features/play/challenges/submission.ts'
import type { AnyLab } from '../../../../../src/contract/lab.ts'
import { challengeScenario } from '../../../../../src/course/answers/challenge-answer.ts'
import { toChallengeTask } from '../../../../../src/course/model/challenge-task.ts'
import { circuitBreaker as coreCircuitBreaker } from '../../../../../src/labs/circuit-breaker/lab.ts'
import { Session } from '../../../../../src/worker/session.ts'
import { withTools } from '../../../../labs/with-tools.ts'

const circuitBreaker = await withTools(coreCircuitBreaker)

const lab: AnyLab = circuitBreaker

test.each(lab.challenges)(
  'an answer to $key returns from the workbench without the challenge’s faults',
  async (challenge) => {
    const task = toChallengeTask(lab, challenge as never)
    const scenario = challengeScenario(lab, task.challenge, task.reference)
    const position = { time: 41_000, event: Infinity }
    const frame = new Session([lab], () => 0).handle({ id: 0, kind: 'open', scenario, position })
    expect(await readWorkbenchAnswer(lab, task, frame)).toEqual(task.reference)
  },
)
