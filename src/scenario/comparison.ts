import { formatEventTime, type Millis } from '../base/units.ts'
import type { Caption } from '../contract/caption.ts'
import type { LabComparison, Situation } from '../contract/comparison.ts'
import { designOf } from '../contract/design/design-slot.ts'
import {
  type ComparisonSummary,
  describeAmount,
  describeChange,
  describeWithout,
} from '../contract/display/comparison-text.ts'
import { listDifferences } from '../contract/display/differences.ts'
import { inSentence } from '../contract/display/tuning-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import { isHarm, type RunOutcome, type Without } from '../contract/without.ts'
import { isInForce, listEpisodes } from './episodes.ts'
import { listRemovable, type ResolvedRun } from './other-run.ts'
import { paramsAt } from './run.ts'
import type { OtherRun, Scenario } from './scenario.ts'

/** Reads what a run was put through in a period. */
export function readSituation(lab: AnyLab, scenario: Scenario, from: Millis, to: Millis): Situation {
  const acts = scenario.acts.filter(({ at }) => from <= at && at <= to)
  const times = [from, ...acts.map(({ at }) => at)]
  return {
    params: paramsAt(lab, scenario, to),
    did: (...names) => acts.some((act) => names.includes(act.do ?? '')),
    had: (test) => times.some((time) => test(paramsAt(lab, scenario, time))),
  }
}

/** Why a mechanism gained nothing, or too little for its price. */
export interface Reason {
  readonly kind: 'harm' | 'noGain'
  readonly text: string
  /** Set if the harm is one of the lab's prices. */
  readonly isPrice?: true
  /** The key of the figure whose value the text quotes. */
  readonly figure?: string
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
): Reason | undefined {
  const gains = Object.entries((lab.play!.without as Without).gains)
    .filter(([, { isBenefit, isInternal }]) => !isBenefit && !isInternal)
    .map(([key, figure]) => ({ figure, key, value: figures[key]! }))
    .filter(({ value }) => !Number.isNaN(value))
  if (gains.some(({ figure, value }) => (figure.isViolation ? value > 0 : isHarm(figure, value)))) return undefined
  const [first] = gains
  if (!first) return undefined
  const { figure, key, value } = first
  const clause = (figure.shortfallText ?? figure.text).replace('{n}', Math.round(value) > 0 ? 'only {n}' : '{n}')
  const amount = describeAmount(lab, { ...figure, shortfallText: clause }, value, params)
  return { kind: 'noGain', text: `Even without ${name}, ${amount}.`, figure: key }
}

/**
 * Returns the reason for an account without a gain, or with a far larger price. A user's design has none, because it may
 * work differently.
 */
export function findReason(
  lab: AnyLab,
  { explainHarm, explainNoGain, explainPrice }: LabComparison,
  situation: Situation,
  { kind }: ComparisonSummary,
  [withIt, withoutIt]: readonly [RunOutcome, RunOutcome],
): Reason | undefined {
  if (kind === 'off' || designOf(situation.params) !== '') return undefined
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
      : explainNoGain?.(evidence)
  return noGain ? { kind: 'noGain', text: noGain } : tellLittleHarm(lab, situation, withIt, withoutIt)
}

/** A run at the instant that is compared. */
export interface MeasuredRun {
  readonly scenario: Scenario
  readonly position: { readonly time: Millis }
  readonly outcome: RunOutcome
}

/** Tells what the mechanism did for a run. Once the user has acted, a reason for a missing gain replaces the fault to try. */
function explainWithout(
  { lab, since }: ResolvedRun,
  comparison: LabComparison,
  { outcome, position, scenario }: MeasuredRun,
  withoutIt: RunOutcome,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const account = describeWithout(lab, outcome, withoutIt, previous)
  if (account.kind === 'pending' || !scenario.acts.some(({ at }) => at <= position.time)) return account
  const situation = readSituation(lab, scenario, since, position.time)
  const reason = findReason(lab, comparison, situation, account, [outcome, withoutIt])
  if (!reason) return account
  const { text } = describeWithout(lab, { ...outcome, hint: '' }, withoutIt, previous)
  const purpose = (reason.kind === 'noGain' && comparison.purpose?.(situation.params)) || ''
  const figures = [...account.figures, ...(reason.figure ? [reason.figure] : [])]
  return { ...account, figures, text: `${text} ${reason.text} ${purpose}`.trim() }
}

/** An action changed little if the smaller of the two runs' harms is at least this part of the larger. */
const MIN_HARM_RATIO = 0.8

const toPlainAccount = (text: string): ComparisonSummary => ({ kind: 'pending', text, figures: [] })

/** Tells what one action did, and whether something else is enough to cause the harm. */
function explainAction(
  { isFault, lab, name }: ResolvedRun,
  { episode: key, onlyEnd }: Extract<OtherRun, { kind: 'action' }>,
  { outcome, position, scenario }: MeasuredRun,
  withoutIt: RunOutcome,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const episode = listEpisodes(lab, scenario).find((each) => each.key === key)
  if (!episode) return toPlainAccount('This action is no longer in the run, so both runs are the same.')
  if (episode.start > position.time) return toPlainAccount(`${name} comes later, so both runs are the same so far.`)
  const account = describeChange(lab, outcome, withoutIt, { name, isFault, leadsWithGain: onlyEnd === true }, previous)
  const harms = Object.entries((lab.play!.without as Without).gains).flatMap(([each, figure]) =>
    isHarm(figure, outcome.figures[each]!) ? each : [],
  )
  const remains = (harm: string): boolean => {
    const amounts = [outcome.figures[harm]!, withoutIt.figures[harm]!]
    return Math.min(...amounts) >= MIN_HARM_RATIO * Math.max(...amounts)
  }
  if (!harms[0] || onlyEnd || episode.group === 'mechanism' || !harms.every(remains)) return account
  const text = `${account.text} Most of the harm also occurs without it, so something else is enough to cause that.`
  return { ...account, text, figures: [...account.figures, harms[0]] }
}

function explainPair(
  resolved: ResolvedRun,
  comparison: LabComparison,
  own: MeasuredRun,
  outcome: RunOutcome,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const { lab, name, other, removedAt = 0, scenario } = resolved
  if (removedAt > own.position.time)
    return toPlainAccount(
      `The other run keeps ${name} until ${formatEventTime(removedAt)}, so both runs are the same so far.`,
    )
  if (other.kind === 'action') return explainAction(resolved, other, own, outcome, previous)
  if (other.kind === 'resized')
    return name === ''
      ? toPlainAccount('Both runs have the same actions.')
      : describeChange(lab, own.outcome, outcome, { name: 'your run’s action', leadsWithGain: true }, previous)
  if (other.kind === 'without' && other.part === undefined)
    return explainWithout(resolved, comparison, own, outcome, previous)
  if (other.kind === 'without') {
    const on = listRemovable(comparison.removables ?? [], paramsAt(lab, own.scenario, own.position.time))
    const part = on.find(({ gain }) => gain === other.part)
    return describeWithout(lab, { ...own.outcome, name, hint: part?.hint ?? '', isOff: !part }, outcome, previous)
  }
  if (other.kind === 'restored' && own.outcome.isOff)
    return explainWithout(resolved, comparison, { ...own, scenario, outcome }, own.outcome, previous)
  if (name === '') return toPlainAccount('Both runs have the same settings. Drag a setting to change your run.')
  const yours =
    designOf(own.scenario.params) === designOf(scenario.params) ? 'your run’s settings' : 'your run’s design'
  return describeChange(lab, own.outcome, outcome, { name: yours, leadsWithGain: true }, previous)
}

/**
 * Returns the sentence of a comparison, from two outcomes of `toCompared` at one instant. Every figure that it quotes is
 * among its `figures`. During playback, pass the `previous` one, which keeps a small difference from coming and going.
 */
export function explainComparison(...pair: Parameters<typeof explainPair>): ComparisonSummary {
  const account = explainPair(...pair)
  const isPartial = pair[0].since > 0 && account.kind !== 'off' && account.kind !== 'pending'
  return isPartial ? { ...account, text: `Since the change of strategy, ${inSentence(account.text)}` } : account
}

type CaptionedRun = MeasuredRun & { readonly caption: Pick<Caption, 'tone'> }

/** Says why the figures of two runs at one time are not final, if they are not. */
export function describeUnfinished(lab: AnyLab, own: CaptionedRun, other: CaptionedRun): string {
  if (listEpisodes(lab, own.scenario).some((episode) => episode.isFault && isInForce(episode, own.position.time)))
    return 'A fault is still on, so these figures are not final.'
  const gains = Object.entries((lab.play!.without as Without).gains)
  // A broken guarantee keeps a caption's tone for good, so waiting would change nothing.
  const isFailing = ({ caption, outcome }: CaptionedRun): boolean =>
    caption.tone === 'failed' && !gains.some(([key, { isViolation }]) => isViolation && outcome.figures[key]! > 0)
  // The mechanism itself may be what refuses the work, so the note does not blame the user's run.
  if (isFailing(own)) return 'The incident is not over, so these figures are not final.'
  return isFailing(other) ? 'The other run is still failing, so these figures are not final.' : ''
}
