import type { Millis } from '../base/units.ts'
import type { LabComparison, Situation } from '../contract/comparison.ts'
import { designOf } from '../contract/design/design-slot.ts'
import { describeWithout, type WithoutAccount } from '../contract/display/without-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { RunOutcome } from '../contract/without.ts'
import { paramsAt } from './run.ts'
import type { Scenario } from './scenario.ts'

/** Reads what a run was put through in a period. */
export function readSituation(lab: AnyLab, scenario: Scenario, from: Millis, to: Millis): Situation {
  const acts = scenario.acts.filter(({ at }) => from <= at && at <= to)
  const times = [from, ...acts.map(({ at }) => at)]
  return {
    params: paramsAt(lab, scenario, to) as never,
    did: (...names) => acts.some((act) => names.includes(act.do ?? '')),
    had: (test) => times.some((time) => test(paramsAt(lab, scenario, time) as never)),
  }
}

/** Why a mechanism gained nothing. */
export interface Reason {
  readonly kind: 'harm' | 'noGain'
  readonly text: string
}

/** Returns the lab's reason for an account without a gain. A user's design has none, because it may work differently. */
export function findReason(
  { explainHarm, explainNoGain }: LabComparison,
  situation: Situation,
  { kind }: WithoutAccount,
  withIt: RunOutcome,
  withoutIt: RunOutcome,
): Reason | undefined {
  if (!['same', 'costs', 'worse'].includes(kind) || designOf(situation.params as never) !== '') return undefined
  const evidence = { ...situation, own: withIt.figures, other: withoutIt.figures }
  const harm = kind === 'worse' && explainHarm?.(evidence)
  if (harm) return { kind: 'harm', text: harm }
  const noGain = explainNoGain?.(evidence)
  return noGain ? { kind: 'noGain', text: noGain } : undefined
}

interface MeasuredRun {
  readonly scenario: Scenario
  readonly position: { readonly time: Millis }
  readonly outcome: RunOutcome
}

/** The Without switch's sentence. Once the user has acted, a reason for a missing gain replaces the fault to try. */
export function explainWithout(
  lab: AnyLab,
  comparison: LabComparison,
  { outcome, position, scenario }: MeasuredRun,
  withoutIt: RunOutcome,
  previous?: WithoutAccount,
): WithoutAccount {
  const account = describeWithout(lab, outcome, withoutIt, previous)
  if (!scenario.acts.some(({ at }) => at <= position.time)) return account
  const reason = findReason(comparison, readSituation(lab, scenario, 0, position.time), account, outcome, withoutIt)
  if (!reason) return account
  const { text } = describeWithout(lab, { ...outcome, hint: '' }, withoutIt, previous)
  return { ...account, text: `${text} ${reason.text}` }
}
