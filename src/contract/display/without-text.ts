import { formatNumber, formatRoundedDuration, pluralize } from '../../base/units.ts'
import type { AnyLab } from '../lab.ts'
import { type Figure, figuresOf, marginOf, type RunOutcome, type Without } from '../without.ts'

/** A figure in which the two runs differ. */
interface Difference {
  readonly key: string
  readonly figure: Figure
  readonly withValue: number
  readonly withoutValue: number
  readonly gap: number
  /** Whether the run with the mechanism has the better value. */
  readonly isBetter: boolean
}

/** What the runs with and without the mechanism show. */
export interface WithoutAccount {
  /** `same`: no difference yet. `costs`: a price and no gain. `off`: the user's own run has the mechanism off too. */
  readonly kind: 'same' | 'helps' | 'worse' | 'costs' | 'off'
  /** Plain text, short enough for two lines unless it adds that the faults differ. */
  readonly text: string
  /** The keys of the figures that the text reports, in its order. */
  readonly figures: readonly string[]
}

/** A difference that the previous account reported stays until it falls below this part of its margin. */
const HYSTERESIS = 0.5

function listDifferences(
  figures: Without['gains'],
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  reported: readonly string[],
): Difference[] {
  return Object.entries(figures).flatMap(([key, figure]) => {
    const { isBenefit = false } = figure
    const withValue = withIt.figures[key] ?? NaN
    const withoutValue = withoutIt.figures[key] ?? NaN
    const threshold = marginOf(figure, withValue, withoutValue) * (reported.includes(key) ? HYSTERESIS : 1)
    const gap = Math.abs(withValue - withoutValue)
    const isBetter = isBenefit ? withValue > withoutValue : withValue < withoutValue
    const looksDifferent = formatFigure(figure, withValue) !== formatFigure(figure, withoutValue)
    return gap >= threshold && looksDifferent ? { key, figure, withValue, withoutValue, gap, isBetter } : []
  })
}

/** Formats a figure's value, with its unit if it has one. */
export function formatFigure({ unit }: Pick<Figure, 'unit'>, value: number): string {
  if (unit !== 'ms') return formatNumber(Math.round(value))
  return value < 50 ? '0 s' : formatRoundedDuration(value)
}

const fillClause = (text: string, count: number, value: string): string =>
  text
    .replace(/\{([^{}|]*)\|([^{}|]*)\}/g, (_, one: string, many: string) => pluralize(Math.round(count), one, many))
    .replace('{n}', value)

/** Tells a difference as a clause. One that does not decide the comparison leaves out “instead of 0”. */
function describeDifference({ figure, withValue, withoutValue, gap, isBetter }: Difference, decides: boolean): string {
  if (figure.isBenefit || figure.isShortfall)
    return fillClause(figure.text, gap, `${formatFigure(figure, gap)} ${isBetter ? 'more' : 'fewer'}`)
  const clause = fillClause(figure.text, withValue, formatFigure(figure, withValue))
  return withoutValue === 0 && !decides ? clause : `${clause} instead of ${formatFigure(figure, withoutValue)}`
}

/** Tells the deciding difference, and then the most important one that points the other way. */
function weigh(name: string, deciding: Difference, all: readonly Difference[]): WithoutAccount {
  const opposite = all.find(({ isBetter }) => isBetter !== deciding.isBetter)
  const first = describeDifference(deciding, true)
  const figures = opposite ? [deciding.key, opposite.key] : [deciding.key]
  const link = deciding.isBetter ? 'In return' : 'However'
  const second = opposite ? ` ${link}, ${describeDifference(opposite, false)}.` : ''
  return deciding.isBetter
    ? { kind: 'helps', text: `With ${name}, ${first}.${second}`, figures }
    : { kind: 'worse', text: `The run with ${name} does worse: ${first}.${second}`, figures }
}

/** Returns the first gain, unless a price of the same kind is larger. After “helps”, it must be a quarter larger. */
function findDeciding(gain: Difference, prices: readonly Difference[], previous?: WithoutAccount): Difference {
  const limit = previous?.kind === 'helps' ? gain.gap * 1.25 : gain.gap
  const outweighs = ({ figure, gap, isBetter }: Difference) => figure.outweighs === gain.key && !isBetter && gap > limit
  return (gain.isBetter && prices.find(outweighs)) || gain
}

function withoutOf(lab: AnyLab): Without {
  const without = lab.play?.without as Without | undefined
  if (!without) throw new Error(`${lab.id} has no run without its mechanism`)
  return without
}

function compareFigures(
  lab: AnyLab,
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  previous?: WithoutAccount,
): WithoutAccount {
  const without = withoutOf(lab)
  const { name, hint } = withIt
  if (withIt.isOff)
    return { kind: 'off', text: `Your settings leave both runs without ${name}. ${hint}`.trim(), figures: [] }
  const gains = listDifferences(without.gains, withIt, withoutIt, previous?.figures ?? [])
  const prices = listDifferences(without.prices, withIt, withoutIt, previous?.figures ?? [])
  if (gains[0]) return weigh(name, findDeciding(gains[0], prices, previous), [...gains, ...prices])
  const price = prices[0]
  if (!price) return { kind: 'same', text: `There is no clear difference yet. ${hint}`.trim(), figures: [] }
  if (price.isBetter) return weigh(name, price, prices)
  const text = `With ${name}, ${describeDifference(price, false)}. There is no clear gain yet. ${hint}`.trim()
  return { kind: 'costs', text, figures: [price.key] }
}

const UNEQUAL_FAULTS = 'The faults differ: you dropped or delayed a message that only one run had in flight.'

/**
 * Gives the mechanism's gain and price, from the outcomes of the runs with and without it at the same instant. During
 * playback, pass the `previous` account, which keeps a difference near its margin from coming and going.
 */
export function describeWithout(
  lab: AnyLab,
  withIt: RunOutcome,
  withoutIt: RunOutcome,
  previous?: WithoutAccount,
): WithoutAccount {
  return complete(compareFigures(lab, withIt, withoutIt, previous), withIt, withoutIt)
}

/**
 * Compares a run after a change of settings with the run before it, at the same instant. `change` reads after "With":
 * "a recovery timeout of 2 s instead of 5 s". `previous` is as for `describeWithout`.
 */
export function describeTuning(
  lab: AnyLab,
  after: RunOutcome,
  before: RunOutcome,
  change: string,
  previous?: WithoutAccount,
): WithoutAccount {
  const all = listDifferences(figuresOf(withoutOf(lab)), after, before, previous?.figures ?? [])
  const same: WithoutAccount = {
    kind: 'same',
    text: `With ${change}, this run shows no clear difference.`,
    figures: [],
  }
  return complete(all[0] ? weigh(change, all[0], all) : same, after, before)
}

/** Fills in the settings that the text quotes, and adds a notice if the two runs had different faults. */
function complete(account: WithoutAccount, withIt: RunOutcome, withoutIt: RunOutcome): WithoutAccount {
  const text = account.text.replace(/\{(\w+)\}/g, (mark, term: string) => withIt.terms?.[term] ?? mark)
  const missedOneRun = withIt.intercepted?.some((hit, index) => hit !== (withoutIt.intercepted?.[index] ?? hit))
  return { ...account, text: missedOneRun ? `${text} ${UNEQUAL_FAULTS}` : text }
}
