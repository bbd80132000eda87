import type { AnyLab } from '../../../../contract/lab.ts'
import type { ParamValues } from '../../../../contract/param.ts'
import { toChallengeAnswer } from '../../../../course/answers/challenge-answer.ts'
import type { ChallengeTask } from '../../../../course/model/challenge-task.ts'
import type { TaskAnswer } from '../../../../course/model/course-task.ts'
import { isSameAct } from '../../../../scenario/scenario.ts'
import type { Frame } from '../../../../worker/protocol.ts'
import { loadUserSettings } from '../../../state/session/scenario-edits.ts'

/** Returns the workbench's settings as an answer, without the changes that the challenge's own faults have made. */
export async function readWorkbenchAnswer(
  lab: AnyLab,
  task: ChallengeTask,
  { scenario, params }: Frame,
): Promise<TaskAnswer> {
  const scripted = scenario.acts
    .filter((act) => task.challenge.acts.some((other) => isSameAct(act, other)))
    .flatMap((act) => Object.entries({ ...lab.acts[act.do ?? '']?.sets, ...act.set } as ParamValues))
    .filter(([name, value]) => params[name] === value)
  const initial = Object.fromEntries(scripted.map(([name, value]) => [name, scenario.params[name] ?? value]))
  return toChallengeAnswer(lab, task, await loadUserSettings(lab, { ...params, ...initial }))
}
