import type { Cause } from '../../contract/account.ts'
import { isCalm } from '../../contract/caption.ts'
import { type Effect, listMeasures } from '../effect.ts'
import type { Inspected } from '../replays.ts'
import { explainCalm } from './calm.ts'
import { type Causes, NO_CULPRITS } from './causes.ts'
import { findUntested, runReplays } from './replay-set.ts'
import { withConditionCause, withoutLatePresses } from './subject.ts'
import { explainTrouble } from './trouble.ts'

/** Tests the user's actions and an account's causes, by replaying the run without each. */
export function* testCauses(
  inspected: Inspected,
  effect: Effect,
  candidates: readonly Cause[],
): Generator<number, Causes> {
  const replays = yield* runReplays(inspected, effect, candidates)
  if (!replays) return { ...NO_CULPRITS, cause: findUntested(candidates), kind: 'plain' }
  const measures = listMeasures(replays.lab, effect, replays.actual)
  if (!effect.caption) return explainTrouble(replays, measures)
  const causes = isCalm(effect.caption)
    ? explainCalm(replays, measures)
    : withConditionCause(replays, explainTrouble(replays, measures))
  return withoutLatePresses(replays, effect, causes)
}
