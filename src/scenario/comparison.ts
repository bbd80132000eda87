import type { Millis } from '../base/units.ts'
import type { LabComparison, Situation } from '../contract/comparison.ts'
import { designOf } from '../contract/design/design-slot.ts'
import { listDifferences } from '../contract/display/differences.ts'
import { describeAmount, describeWithout, type WithoutAccount } from '../contract/display/without-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import { isHarm, type RunOutcome, type Without } from '../contract/without.ts'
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

/** Why a mechanism gained nothing, or too little for its price. */
export interface Reason {
  readonly kind: 'harm' | 'noGain'
  readonly text: string
  /** Set if the harm is one of the lab's prices. */
  readonly isPrice?: true
}

/** Whether the mechanism clearly raised a recorded cause of harm, which may have cancelled its gain. */
function raisedCause({ causes = {}, gains }: Without, withIt: RunOutcome, withoutIt: RunOutcome): boolean {
  const isCause = (key: string): boolean => Object.values(gains).some((gain) => gain.causes?.includes(key))
  return listDifferences(causes, [withIt], [withoutIt]).some(({ isBetter, key }) => !isBetter && isCause(key))
}

/** Two runs did equally badly if no gain differs by more than this part, although large counts make that a clear loss. */
const TIE_TOLERANCE = 0.03

const isTie = ({ gains }: Without, { figures: own }: RunOutcome, { figures: other }: RunOutcome): boolean =>
  !Object.keys(gains).some((key) => Math.abs(own[key]! - other[key]!) > TIE_TOLERANCE * other[key]!)

/** Tells how little harm there was to prevent, if callers came to hardly any without the mechanism. */
function tellLittleHarm(
  lab: AnyLab,
  { params }: Situation,
  { name }: RunOutcome,
  { figures }: RunOutcome,
): string | false {
  const gains = Object.entries((lab.play!.without as Without).gains)
    .filter(([, { isBenefit, isInternal }]) => !isBenefit && !isInternal)
    .map(([key, figure]) => ({ figure, value: figures[key]! }))
  if (gains.some(({ figure, value }) => (figure.isViolation ? value > 0 : isHarm(figure, value)))) return false
  const [first] = gains
  if (!first) return false
  const { figure, value } = first
  const clause = (figure.shortfallText ?? figure.text).replace('{n}', Math.round(value) > 0 ? 'only {n}' : '{n}')
  return `Even without ${name}, ${describeAmount(lab, { ...figure, shortfallText: clause }, value, params as never)}.`
}

/**
 * Returns the reason for an account without a gain, or with a far larger price. A user's design has none, because it may
 * work differently.
 */
export function findReason(
  lab: AnyLab,
  { explainHarm, explainNoGain, explainPrice }: LabComparison,
  situation: Situation,
  { kind }: WithoutAccount,
  [withIt, withoutIt]: readonly [RunOutcome, RunOutcome],
): Reason | undefined {
  if (kind === 'off' || designOf(situation.params as never) !== '') return undefined
  const evidence = { ...situation, own: withIt.figures, other: withoutIt.figures }
  const price = kind !== 'same' && kind !== 'pending' && explainPrice?.(evidence)
  if (price) return { kind: 'harm', text: price, isPrice: true }
  if (kind === 'helps') return undefined
  const isHarmful = kind === 'worse' || raisedCause(lab.play!.without as Without, withIt, withoutIt)
  const harm = isHarmful && explainHarm?.(evidence)
  if (harm) return { kind: 'harm', text: harm }
  if (kind === 'worse' && !isTie(lab.play!.without as Without, withIt, withoutIt)) return undefined
  const noGain =
    kind === 'pending'
      ? `The run ${withIt.awaits ? 'with' : 'without'} ${withIt.name} ${withIt.awaits ?? withoutIt.awaits}.`
      : explainNoGain?.(evidence) || tellLittleHarm(lab, situation, withIt, withoutIt)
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
  if (account.kind === 'pending' || !scenario.acts.some(({ at }) => at <= position.time)) return account
  const situation = readSituation(lab, scenario, 0, position.time)
  const reason = findReason(lab, comparison, situation, account, [outcome, withoutIt])
  if (!reason) return account
  const { text } = describeWithout(lab, { ...outcome, hint: '' }, withoutIt, previous)
  const purpose = (reason.kind === 'noGain' && comparison.purpose?.(situation.params)) || ''
  return { ...account, text: `${text} ${reason.text} ${purpose}`.trim() }
}
