import type { Challenge } from '../../../src/contract/challenge.ts'
import type { Check } from '../../../src/contract/check.ts'
import type { AnyLab } from '../../../src/contract/lab.ts'
import type { ParamValues } from '../../../src/contract/param.ts'
import { buildCheckScenario } from '../../../src/course/check/attempt.ts'
import { type CheckResult, runCheck } from '../../../src/course/check/run.ts'
import { toChallengeTask } from '../../../src/course/model/challenge-task.ts'
import { drawDesignScenario } from '../../../src/course/model/task-run.ts'

/** Runs a challenge's own check on one seed. */
export function runChallenge(lab: AnyLab, challenge: Challenge<never>, answer: ParamValues, seed: number): CheckResult {
  const attempt = { lab, task: toChallengeTask(lab, challenge), answer }
  return runCheck(lab, challenge, buildCheckScenario(attempt, challenge, seed))
}

/** Runs a diagram in one of a check's drawn scenarios, counted from its first seed. */
export const runDesignTask = (lab: AnyLab, check: Check, answer: ParamValues, index: number): CheckResult =>
  runCheck(lab, check, drawDesignScenario(lab, check, answer, (check.seeds?.[0] ?? 0) + index))
