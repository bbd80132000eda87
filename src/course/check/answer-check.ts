import { specOf } from '../../contract/derive.ts'
import { designOf } from '../../contract/design/design-slot.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { challengeScenario } from '../answers/challenge-answer.ts'
import type { ChallengeTask } from '../model/challenge-task.ts'
import type { TaskAnswer } from '../model/course-task.ts'
import type { CourseTask } from '../model/task-kinds.ts'
import type { TaskVerdict } from '../model/task-run.ts'
import { endOf } from './goal-check.ts'
import { checkTask } from './task-check.ts'

/** Returns the first run beyond the incident in which an answer does clearly worse than the reference, if any. */
async function findFailure(lab: AnyLab, { challenge, reference }: ChallengeTask, answer: TaskAnswer) {
  const [{ describeIncident }, { judgeBeyondIncident }] = await Promise.all([
    import('../../system/analysis/judge/incident.ts'),
    import('../../system/analysis/judge/reference.ts'),
  ])
  const { fixed, seeds, until } = challenge
  const write = async (settings: TaskAnswer): Promise<string> =>
    (await describeIncident(lab, challengeScenario(lab, challenge, settings), until)).spec
  const texts = { spec: specOf(fixed as ParamValues), reference: await write(reference), answer: await write(answer) }
  return judgeBeyondIncident(lab, { ...texts, seeds, until })
}

/** A misspelt setting is undefined, which breaks a rule in a way that hides the cause. The parser loads only for this. */
async function leadWithUnknownSetting(
  failure: TaskVerdict,
  task: CourseTask,
  answer: TaskAnswer,
): Promise<TaskVerdict> {
  const { findUnknownSetting } = await import('../model/code-outline.ts')
  const unknown = findUnknownSetting(designOf(answer), designOf(task.starter))
  return unknown ? { ...failure, text: `${unknown.message} ${failure.text}`, line: unknown.line } : failure
}

/** Checks an answer to any task. One that meets the goals of a builder's challenge then faces the judge of systems. */
export async function checkAnswer(lab: AnyLab, task: CourseTask, answer: TaskAnswer): Promise<TaskVerdict> {
  const verdict = checkTask(lab, task, answer)
  if (task.kind === 'code' && !verdict.passed && verdict.run) return leadWithUnknownSetting(verdict, task, answer)
  if (task.kind !== 'challenge' || !lab.derive || !verdict.passed) return verdict
  const failure = await findFailure(lab, task, answer)
  const met = [...verdict.met!, !failure]
  if (!failure) return { ...verdict, met }
  const { acts, seed, text, until } = failure
  const scenario = { ...challengeScenario(lab, task.challenge, answer, seed), acts }
  // A fault has done most of its harm just before it ends.
  const position = endOf(acts.length > 1 ? acts.at(-1)!.at - 1 : until)
  return {
    ...verdict,
    passed: false,
    text,
    met,
    run: { scenario, position, end: until },
  }
}
