import type { Cause } from '../../contract/account.ts'
import { isCalm } from '../../contract/caption.ts'
import { type Effect, listMeasures } from '../effect.ts'
import type { Inspected } from '../replays.ts'
import { explainCalm } from './calm.ts'
import { type Causes, NO_CULPRITS } from './causes.ts'
import { withConditionCause, withoutLatePresses } from './subject.ts'
import { findUntested, runTrial } from './trial.ts'
import { explainTrouble } from './trouble.ts'

/** Tests the user's actions and an account's causes, by replaying the run without each. */
export function* testCauses(
  inspected: Inspected,
  effect: Effect,
  candidates: readonly Cause[],
): Generator<number, Causes> {
  const trial = yield* runTrial(inspected, effect, candidates)
  if (!trial) return { ...NO_CULPRITS, cause: findUntested(candidates), kind: 'plain' }
  const measures = listMeasures(trial.lab, effect, trial.actual)
  if (!effect.caption) return explainTrouble(trial, measures)
  const causes = isCalm(effect.caption)
    ? explainCalm(trial, measures)
    : withConditionCause(trial, explainTrouble(trial, measures))
  return withoutLatePresses(trial, effect, causes)
}
