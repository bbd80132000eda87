import { canGrade, challengeParams } from '../../../contract/challenge-params.ts'
import { labOf } from '../../../contract/derive.ts'
import type { AnyLab } from '../../../contract/lab.ts'
import type { Challenge } from '../../../contract/lesson.ts'
import { applyDependentBounds, type ParamValues } from '../../../contract/param.ts'
import { isSameAct, type Scenario } from '../../../scenario/scenario.ts'
import type { Frame } from '../../../worker/protocol.ts'
import { challengeScenario } from '../../state/challenge-scenario.ts'
import { stopComparing } from '../../state/compare.ts'
import { openScenario } from '../../state/run.ts'
import { getUserSettings } from '../../state/scenario-edits.ts'

type AnyChallenge = Challenge<Record<string, never>>

/** Plays a challenge with a solution. Solutions assume the lab's defaults, so nothing of the current run carries over. */
export function showSolution(
  lab: AnyLab,
  challenge: AnyChallenge,
  solution = challenge.solution as Scenario['params'],
): void {
  stopComparing()
  openScenario(challengeScenario(lab, challenge, solution, challenge.seeds[0] ?? 1), true)
}

/** The settings that a challenge grades: the current ones, without the changes that its own script has made. */
export function submittedSettings(lab: AnyLab, challenge: AnyChallenge, frame: Frame): Scenario['params'] {
  const { scenario, params } = frame
  // Another system may use the same service names, but its values say nothing about this challenge.
  if (!canGrade(labOf(lab, params), challenge)) return {}
  const scripted = scenario.acts
    .filter((act) => challenge.acts.some((other) => isSameAct(act, other)))
    .flatMap((act) => Object.entries({ ...lab.acts[act.do ?? '']?.sets, ...act.set } as ParamValues))
    .filter(([name, value]) => params[name] === value)
  const initial = Object.fromEntries(scripted.map(([name, value]) => [name, scenario.params[name] ?? value]))
  return getUserSettings(lab, { ...params, ...initial })
}

/** Whether a challenge runs the same way with both settings. Those that it fixes, or that only select a view, may differ. */
export function isSameSubmission(lab: AnyLab, challenge: AnyChallenge, a: ParamValues, b: ParamValues): boolean {
  const effective = (settings: ParamValues): ParamValues => {
    const values = challengeParams(lab, challenge, settings)
    return applyDependentBounds(labOf(lab, values).params, values)
  }
  const first = effective(a)
  const second = effective(b)
  return Object.keys({ ...first, ...second }).every((name) => first[name] === second[name] || lab.params[name]?.replays)
}
