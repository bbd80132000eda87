import { formatDuration, formatNumber, formatPercent, formatRoundedDuration, pluralize } from '../../base/units.ts'
import type { AnyLab } from '../lab.ts'
import type { Params } from '../param.ts'
import type { Figure, RunOutcome, Without } from '../without.ts'

type AnyFigure = Figure<Params, unknown>

/** A figure in which the two runs differ. */
interface Difference {
  readonly key: string
  readonly figure: AnyFigure
  readonly withValue: number
  readonly withoutValue: number
  /** Whether the run with the mechanism has the better value. */
  readonly isBetter: boolean
}

/** What the runs with and without the mechanism show. */
export interface WithoutAccount {
  /** `same`: no difference yet. `costs`: a price and no gain. `off`: the user's own run has the mechanism off too. */
  readonly kind: 'same' | 'helps' | 'worse' | 'costs' | 'off'
  /** Plain text, of one or two sentences. */
  readonly text: string
  /** The keys of the figures that the text reports, in its order. */
  readonly figures: readonly string[]
}

function listDifferences(figures: Without['gains'], withIt: RunOutcome, withoutIt: RunOutcome): Difference[] {
  return Object.entries(figures).flatMap(([key, figure]) => {
    const { margin = 1, noise = 0, isBenefit = false } = figure
    const withValue = withIt.figures[key] ?? NaN
    const withoutValue = withoutIt.figures[key] ?? NaN
    const matters = Math.abs(withValue - withoutValue) >= Math.max(margin, noise * Math.max(withValue, withoutValue))
    return matters ? { key, figure, withValue, withoutValue, isBetter: isBenefit === withValue > withoutValue } : []
  })
}

/** Formats a figure's value as the sentence shows it. */
export function formatFigure({ unit }: Pick<AnyFigure, 'unit'>, value: number): string {
  if (unit === 'ms') return value < 1000 ? formatDuration(Math.round(value)) : formatRoundedDuration(value)
  return unit === 'share' ? formatPercent(value) : formatNumber(Math.round(value))
}

const fillClause = (text: string, count: number, value: string): string =>
  text
    .replace(/\{([^{}|]*)\|([^{}|]*)\}/g, (_, one: string, many: string) => pluralize(Math.round(count), one, many))
    .replace('{n}', value)

function describeDifference({ figure, withValue, withoutValue, isBetter }: Difference): string {
  if (figure.isBenefit) {
    const gap = Math.abs(withValue - withoutValue)
    return fillClause(figure.text, gap, `${formatFigure(figure, gap)} ${isBetter ? 'more' : 'fewer'}`)
  }
  const clause = fillClause(figure.text, withValue, formatFigure(figure, withValue))
  return withoutValue === 0 ? clause : `${clause} instead of ${formatFigure(figure, withoutValue)}`
}

/** Tells the deciding difference, and then the most important one that points the other way. */
function weigh(name: string, deciding: Difference, all: readonly Difference[]): WithoutAccount {
  const opposite = all.find(({ isBetter }) => isBetter !== deciding.isBetter)
  const first = describeDifference(deciding)
  const figures = opposite ? [deciding.key, opposite.key] : [deciding.key]
  const second = opposite ? ` ${deciding.isBetter ? 'In return' : 'However'}, ${describeDifference(opposite)}.` : ''
  return deciding.isBetter
    ? { kind: 'helps', text: `With ${name}, ${first}.${second}`, figures }
    : { kind: 'worse', text: `The run with ${name} does worse: ${first}.${second}`, figures }
}

/** Gives the mechanism's gain and price, from the outcomes of the runs with and without it at the same instant. */
export function describeWithout(lab: AnyLab, withIt: RunOutcome, withoutIt: RunOutcome): WithoutAccount {
  const without = lab.play?.without as Without | undefined
  if (!without) throw new Error(`${lab.id} has no run without its mechanism`)
  const { name } = withIt
  if (withIt.isOff) return { kind: 'off', text: `Your settings also leave this run without ${name}.`, figures: [] }
  const gains = listDifferences(without.gains, withIt, withoutIt)
  const prices = listDifferences(without.prices, withIt, withoutIt)
  if (gains[0]) return weigh(name, gains[0], [...gains, ...prices])
  const price = prices.find(({ isBetter }) => !isBetter)
  if (!price) return { kind: 'same', text: `There is no clear difference yet. ${without.hint}`, figures: [] }
  const text = `With ${name}, ${describeDifference(price)}, for no gain so far. ${without.hint}`
  return { kind: 'costs', text, figures: [price.key] }
}
