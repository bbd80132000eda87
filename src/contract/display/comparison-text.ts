import { pluralize } from '../../base/units.ts'
import type { AnyLab } from '../lab.ts'
import type { ParamValues } from '../param.ts'
import { type Figure, figuresOf, isHarm, type RunOutcome, type Without } from '../without.ts'
import {
  type Difference,
  formatCell,
  formatFigure,
  formatGap,
  listDifferences,
  type Selection,
  selectDifferences,
} from './differences.ts'

/** What two runs show at one instant. */
export interface ComparisonSummary {
  /**
   * `same`: no clear difference. `costs`: a price and no gain. `pending`: the
   * latest fault has not reached both runs. `off`: the user's own run has the mechanism off too.
   */
  readonly kind: 'same' | 'helps' | 'worse' | 'costs' | 'pending' | 'off'
  /** Plain text, short enough for two lines unless it adds that the faults differ. */
  readonly text: string
  /** The keys of the figures that the text reports, in its order. */
  readonly figures: readonly string[]
}

/** Once the mechanism helps, a price must be this many times larger than the gain to outweigh it. */
const VERDICT_HYSTERESIS = 1.25

const UNEQUAL_FAULTS = 'The faults differ: only one run had the dropped or delayed message in flight.'

const fillClause = ({ figure }: Pick<Difference, 'figure'>, count: number, value: string): string =>
  figure.text
    .replace(/\{([^{}|]*)\|([^{}|]*)\}/g, (_, one: string, many: string) => pluralize(count, one, many))
    .replace('{n}', value)

/** Whether a figure's text counts good things, whose total says little. */
const isToldAsGap = ({ isBenefit, isShortfall }: Figure): boolean => Boolean(isBenefit ?? isShortfall)

/** "5 fewer calls succeeded" */
function tellGap(difference: Difference): string {
  const { figure, gap, other, own } = difference
  const isMore = figure.isShortfall ? own < other : own > other
  return fillClause(
    difference,
    Number(formatCell(figure, gap)),
    `${formatCell(figure, gap)} ${isMore ? 'more' : 'fewer'}`,
  )
}

/** "12 calls failed instead of 96". A price leaves out "instead of 0". */
function tellValues(difference: Difference, omitsZero: boolean): string {
  const { figure, other, own } = difference
  const clause = fillClause(difference, Number(formatCell(figure, own)), formatCell(figure, own))
  return omitsZero && other === 0 ? clause : `${clause} instead of ${formatCell(figure, other)}`
}

/** A cause with a larger count than the loss's includes work that fails in the other run too, so it is only told beside it. */
const exceedsLoss = (cause: Difference, { figure, gap, own }: Difference): boolean =>
  cause.gap > (isToldAsGap(figure) ? gap : own)

/** Joins a selection into one or two sentences that follow `opening`. `link` opens the second. */
function compose(
  kind: ComparisonSummary['kind'],
  opening: string,
  link: string,
  { cause, leading, opposite }: Selection,
  tell: (difference: Difference) => string,
): ComparisonSummary {
  const [lead, ...further] = leading.map(tell)
  const first = cause
    ? [`${lead}, ${exceedsLoss(cause, leading[0]!) ? 'and' : 'because'} ${tell(cause)}`, ...further].join('. Also, ')
    : [lead, ...further].join(', and ')
  const second = opposite.length > 0 ? ` ${link}, ${opposite.map(tell).join(', and ')}.` : ''
  const told = [leading[0], cause, ...leading.slice(1), ...opposite]
  return { kind, text: `${opening} ${first}.${second}`, figures: told.flatMap((each) => each?.key ?? []) }
}

/** Tells a gain, and then the larger price with its cause. */
function composeTrade(
  opening: string,
  selection: Selection,
  tell: (difference: Difference) => string,
): ComparisonSummary {
  const { opposite: gains } = selection
  const lead = `${opening} ${gains.map(tell).join(', and ')}. In return,`
  const price = compose('worse', lead, '', { ...selection, opposite: [] }, tell)
  return { ...price, figures: [...gains.map(({ key }) => key), ...price.figures] }
}

function withoutOf(lab: AnyLab): Without {
  const without = lab.play?.without as Without | undefined
  if (!without) throw new Error(`${lab.id} has no run without its mechanism`)
  return without
}

const listAll = (
  without: Without,
  own: RunOutcome,
  other: RunOutcome,
  previous?: ComparisonSummary,
): readonly Difference[] =>
  listDifferences({ ...figuresOf(without), ...without.causes }, [own], [other], previous?.figures).filter(
    ({ figure: { definedBy = '' } }) => own.terms?.[definedBy] === other.terms?.[definedBy],
  )

const findGain = ({ gains }: Without, differences: readonly Difference[]): Difference | undefined =>
  Object.keys(gains).flatMap((key) => differences.filter((each) => each.key === key))[0]

/** The first gain that differs decides, unless a price outweighs it. Without a gain, the first price does. */
function decide(
  without: Without,
  differences: readonly Difference[],
  previous?: ComparisonSummary,
): 'helps' | 'worse' | 'costs' {
  const gain = findGain(without, differences)
  if (!gain) return differences[0]!.isBetter ? 'helps' : 'costs'
  const limit = previous?.kind === 'helps' ? gain.gap * VERDICT_HYSTERESIS : gain.gap
  const outweighs = ({ figure, gap, isBetter }: Difference): boolean =>
    figure.outweighs?.includes(gain.key) === true && isBetter !== gain.isBetter && gap > limit
  return (differences.find(outweighs) ?? gain).isBetter ? 'helps' : 'worse'
}

function weighMechanism(
  without: Without,
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const { name, hint } = withIt
  const all = listAll(without, withIt, withoutIt, previous)
  const differences = all.filter(({ key }) => key in without.gains || key in without.prices)
  if (differences.length === 0) return { kind: 'same', text: `There is no clear gain yet. ${hint}`.trim(), figures: [] }
  const kind = decide(without, differences, previous)
  const tell = (each: Difference): string =>
    isToldAsGap(each.figure) ? tellGap(each) : tellValues(each, !(each.key in without.gains))
  if (kind === 'helps') return compose(kind, `With ${name},`, 'In return', selectDifferences(differences, true), tell)
  const selection = selectDifferences(differences, false, all)
  // A larger price does not undo the gain, and which of them matters more is for the user to judge.
  if (kind === 'worse' && findGain(without, differences)?.isBetter)
    return composeTrade(`With ${name},`, selection, tell)
  const isExplained = selection.cause && !exceedsLoss(selection.cause, selection.leading[0]!)
  const opening = kind === 'worse' && isExplained ? `The run with ${name} does worse:` : `With ${name},`
  const account = compose(kind, opening, 'However', selection, tell)
  const hasOnlyPrices = kind === 'costs' && selection.opposite.length === 0
  return hasOnlyPrices ? { ...account, text: `${account.text} There is no clear gain yet. ${hint}`.trim() } : account
}

const fillTerms = (text: string, terms: RunOutcome['terms']): string =>
  text.replace(/\{(\w+)\}/g, (mark, term: string) => terms?.[term] ?? mark)

/** Fills in the settings that the text quotes, and adds a notice if the two runs had different faults. */
function complete(account: ComparisonSummary, own: RunOutcome, other: RunOutcome): ComparisonSummary {
  const text = fillTerms(account.text, own.terms)
  const missedOneRun = own.intercepted?.some((hit, index) => hit !== (other.intercepted?.[index] ?? hit))
  return { ...account, text: missedOneRun ? `${text} ${UNEQUAL_FAULTS}` : text }
}

/**
 * Gives the mechanism's gain and price, from the outcomes of the runs with and without it at the same instant. During
 * playback, pass the `previous` account, which keeps a difference near its margin from coming and going.
 */
export function describeWithout(
  lab: AnyLab,
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const { hint, isOff, name } = withIt
  if (isOff) return { kind: 'off', text: `These settings leave both runs without ${name}. ${hint}`.trim(), figures: [] }
  const delay = withIt.awaits ?? withoutIt.awaits
  if (delay) return { kind: 'pending', text: `It is too early to compare: one run ${delay}.`, figures: [] }
  return complete(weighMechanism(withoutOf(lab), withIt, withoutIt, previous), withIt, withoutIt)
}

/** What the sentence about two runs with different settings or actions is about. */
export interface Change {
  /** As it reads after "with": "your settings". */
  readonly name: string
  /** Whether the change was meant to help, so that its gain is told before its price. */
  readonly leadsWithGain: boolean
  /** Set if the change is a fault. Work that it prevents is no gain. */
  readonly isFault?: boolean | undefined
}

/** Words the differences of a change. A broken guarantee leads, because no gain pays for it. */
function weighChange({ isFault, leadsWithGain, name }: Change, differences: readonly Difference[]): ComparisonSummary {
  const [first] = differences
  if (!first) return { kind: 'same', text: `With ${name}, there is no clear difference so far.`, figures: [] }
  const tell = (kind: ComparisonSummary['kind'], opening: string, link: string): ComparisonSummary =>
    compose(kind, `With ${name},${opening}`, link, selectDifferences(differences, kind !== 'worse'), (each) =>
      tellCharted(each),
    )
  const losses = differences.filter(({ isBetter }) => !isBetter)
  if (losses.some(({ figure }) => figure.isViolation)) return tell('worse', ' a guarantee is broken:', 'However')
  if (isFault)
    return losses[0]
      ? tell('worse', '', 'However')
      : tell('same', ' nothing is clearly worse so far, although the runs differ:', '')
  if (!leadsWithGain) return tell(first.isBetter ? 'helps' : 'worse', '', 'However')
  const hasGain = differences.some(({ figure, isBetter }) => isBetter && figure.isInternal === first.figure.isInternal)
  return hasGain ? tell('helps', '', 'In return') : tell('worse', '', 'However')
}

/** Tells how the run with a change differs from the other one, with both values of each figure. */
export function describeChange(
  lab: AnyLab,
  own: RunOutcome,
  other: RunOutcome,
  change: Change,
  previous?: ComparisonSummary,
): ComparisonSummary {
  const without = withoutOf(lab)
  const isOwnHarm = ({ figure, key }: Difference): boolean => key in without.gains && !figure.isInternal
  const differences = listAll(without, own, other, previous)
    .filter(({ figure, key }) => !without.causes?.[key] && !figure.countsAttempts)
    .toSorted((a, b) => Number(isOwnHarm(b)) - Number(isOwnHarm(a)))
  const account = weighChange(change, differences)
  const unclear = findGain(without, differences) ? undefined : findUnclearHarm(without, own, other)
  if (!unclear) return complete(account, own, other)
  const text = `${account.text} Possibly by chance, ${tellCharted(unclear)}.`
  return complete({ ...account, text, figures: [...account.figures, unclear.key] }, own, other)
}

/** A harm that differs by this part is too visible to pass over, even within the margin for chance. */
const VISIBLE_SHARE = 0.25

const findUnclearHarm = ({ gains }: Without, own: RunOutcome, other: RunOutcome): Difference | undefined =>
  Object.entries(gains)
    .filter(([key, figure]) => isHarm(figure, Math.max(own.figures[key]!, other.figures[key]!)))
    .flatMap(([key, { isNoisy: _, ...figure }]) => {
      const margin = VISIBLE_SHARE * Math.min(own.figures[key]!, other.figures[key]!)
      return listDifferences({ [key]: { ...figure, margin: Math.max(1, margin) } }, [own], [other])
    })[0]

/** Returns the differences that an account reports, in its order. */
function listReported(
  lab: AnyLab,
  account: ComparisonSummary,
  own: RunOutcome,
  other: RunOutcome,
): readonly Difference[] {
  const all = listAll(withoutOf(lab), own, other, account)
  return account.figures.flatMap((key) => all.filter((each) => each.key === key))
}

/** Returns the key of the figure that an account calls the gain, or else that of the lab's first gain that applies. */
export function findChartedGain(lab: AnyLab, account: ComparisonSummary, own: RunOutcome, other: RunOutcome): string {
  const gains = Object.keys(withoutOf(lab).gains)
  const reported = listReported(lab, account, own, other).find(({ isBetter }) => isBetter)
  return reported?.key ?? gains.find((key) => !Number.isNaN(own.figures[key])) ?? gains[0]!
}

/** Tells a price with one number. */
function tellBriefly(difference: Difference): string {
  const { figure, gap, other } = difference
  const brief = { ...difference, figure: { ...figure, text: figure.briefText ?? figure.text } }
  if (isToldAsGap(figure)) return tellGap(difference)
  if (other === 0) return tellValues(brief, true)
  return figure.unit ? fillClause(brief, gap, `${formatGap(figure, difference.own, other)} longer`) : tellGap(brief)
}

/** Tells both values of a figure, as its chart shows them. */
function tellCharted(difference: Difference, isBrief = false): string {
  const { figure } = difference
  const text = (isBrief ? figure.briefText : undefined) ?? figure.shortfallText ?? figure.text
  return tellValues({ ...difference, figure: { ...figure, text } }, false)
}

/** Tells both values of the first figure that is worse with the mechanism, even within the margin for chance. */
export function tellLoss(
  figures: Without['gains'],
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  isBrief: boolean,
): WithoutSummary['charted'] {
  const exact = Object.entries(figures).map(([key, { isNoisy: _, ...figure }]) => [key, figure])
  const loss = listDifferences(Object.fromEntries(exact), [withIt], [withoutIt]).find(({ isBetter }) => !isBetter)
  return loss && { key: loss.key, text: fillTerms(tellCharted(loss, isBrief), withIt.terms) }
}

/** An account with at most one gain and one price. */
export interface WithoutSummary extends ComparisonSummary {
  /** Whether it reports one of the lab's gains or, while no gain differs, less of a price that shows trouble. */
  readonly hasGain: boolean
  /** The comparison's first sentence. */
  readonly lead: string
  /** The figure to chart, which is the gain or else the price, and a clause with both of its values. */
  readonly charted?: { readonly key: string; readonly text: string }
}

/** Shortens the account of two runs to one gain and one price. `opening` begins its sentence: "So far,". */
export function summarizeWithout(
  lab: AnyLab,
  own: RunOutcome,
  other: RunOutcome,
  opening: string,
  isBrief: boolean,
): WithoutSummary {
  const account = describeWithout(lab, own, other)
  if (account.kind === 'off' || account.kind === 'pending') return { ...account, hasGain: false, lead: account.text }
  const reported = listReported(lab, account, own, other)
  const isGain = ({ figure, isBetter, key }: Difference): boolean =>
    isBetter &&
    (key in withoutOf(lab).gains || (account.kind !== 'worse' && (!figure.isInternal || !!figure.isSymptom)))
  const gain = reported.find(isGain)
  const price = reported.find(({ isBetter }) => !isBetter)
  const charted = gain ?? price
  const tellPrice = (each: Difference): string =>
    isBrief ? tellBriefly(each) : isToldAsGap(each.figure) ? tellGap(each) : tellValues(each, true)
  const first = gain ? `with ${own.name}, ${tellCharted(gain, isBrief)}` : `with ${own.name}, there was no clear gain`
  const second = price ? ` ${gain ? 'In return,' : 'The price:'} ${tellPrice(price)}.` : ''
  const figures = [gain, price].flatMap((each) => each?.key ?? [])
  return {
    ...complete({ kind: account.kind, text: `${opening} ${first}.${second}`, figures }, own, other),
    hasGain: gain !== undefined,
    lead: fillTerms(`${opening} ${first}.`, own.terms),
    ...(charted && { charted: { key: charted.key, text: fillTerms(tellCharted(charted), own.terms) } }),
  }
}

/** Tells both values of a figure, as a comparison's table shows them. */
export const describeValues = (lab: AnyLab, difference: Difference, params: ParamValues): string =>
  fillTerms(tellCharted(difference), withoutOf(lab).terms?.(params))

/** Tells one difference between runs whose loads can differ, so that a smaller shortfall need not mean more successes. */
export function describeDifference(lab: AnyLab, { figure, other, own }: Difference, params: ParamValues): string {
  const clause = describeAmount(lab, figure, own, params)
  return other === 0 ? clause : `${clause} instead of ${formatFigure(figure, other)}`
}

/** Tells a figure's value as a clause. The text of a shortfall counts successes, so it has one of its own. */
export function describeAmount(lab: AnyLab, figure: Figure, value: number, params: ParamValues): string {
  const amount = formatFigure(figure, value)
  const told = { ...figure, text: figure.shortfallText ?? figure.text }
  return fillTerms(fillClause({ figure: told }, Math.round(value), amount), withoutOf(lab).terms?.(params))
}
