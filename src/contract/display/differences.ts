import { formatDuration, formatNumber, formatRoundedDuration } from '../../base/units.ts'
import { type Figure, marginOf, type RunOutcome } from '../without.ts'

/** A figure in which two runs differ. */
export interface Difference {
  readonly key: string
  readonly figure: Figure
  /** The values in the run that the sentence is about, and in the run that it is compared with. */
  readonly own: number
  readonly other: number
  readonly gap: number
  /** The gap in multiples of the figure's margin, by which figures with different units are ranked. */
  readonly size: number
  readonly isBetter: boolean
}

/** The differences that a sentence tells. */
export interface Selection {
  /** One or two that point the same way as the lead, which is the first. */
  readonly leading: readonly Difference[]
  /** The recorded cause of the lead, if the lead is a loss. */
  readonly cause: Difference | undefined
  readonly opposite: readonly Difference[]
}

/** A difference that the previous sentence reported stays until it falls below this part of its margin. */
const HYSTERESIS = 0.5
/** It also keeps its rank until another is this many times larger. */
const RANK_HYSTERESIS = 1.25
/** A cause is named only if it accounts for this part of a loss. */
const MIN_EXPLAINED = 0.5

/** Formats a figure's value, with its unit if it has one. */
export function formatFigure({ unit }: Pick<Figure, 'unit'>, value: number): string {
  if (unit !== 'ms') return formatNumber(Math.round(value))
  if (value < 0.5) return '0 s'
  return value < 100 ? formatDuration(Math.round(value)) : formatRoundedDuration(value)
}

/** Lists the figures that differ by at least their margin, in their given order. */
export function listDifferences(
  figures: Readonly<Record<string, Figure>>,
  ownRun: RunOutcome,
  otherRun: RunOutcome,
  reported: readonly string[],
): readonly Difference[] {
  return Object.entries(figures).flatMap(([key, figure]) => {
    const own = ownRun.figures[key] ?? NaN
    const other = otherRun.figures[key] ?? NaN
    const gap = Math.abs(own - other)
    const margins = gap / marginOf(figure, own, other)
    const wasReported = reported.includes(key)
    const matters =
      margins >= (wasReported ? HYSTERESIS : 1) && formatFigure(figure, own) !== formatFigure(figure, other)
    const isBetter = figure.isBenefit ? own > other : own < other
    const size = wasReported ? margins * RANK_HYSTERESIS : margins
    return matters ? { key, figure, own, other, gap, size, isBetter } : []
  })
}

/** Returns the first of the largest. */
const findLargest = (differences: readonly Difference[]): Difference | undefined =>
  differences.toSorted((a, b) => b.size - a.size)[0]

/** Replaces each difference by the largest of its topic that points the same way. */
function mergeTopics(side: readonly Difference[]): readonly Difference[] {
  const topicOf = ({ figure, key }: Difference): string => figure.topic ?? key
  const topics = new Set(side.map(topicOf))
  return [...topics].map((topic) => findLargest(side.filter((each) => topicOf(each) === topic))!)
}

/** Returns the recorded cause that accounts for the largest part of a loss, if that part is large enough. */
function findCause(loss: Difference, candidates: readonly Difference[]): Difference | undefined {
  const explains = ({ gap, isBetter, key }: Difference): boolean =>
    !isBetter && loss.figure.causes?.includes(key) === true && gap >= MIN_EXPLAINED * loss.gap
  return loss.isBetter ? undefined : candidates.filter(explains).sort((a, b) => b.gap - a.gap)[0]
}

/**
 * Selects the most important difference in each direction, starting with the better one if `leadsBetter`. A third is
 * added if it is larger than the first of its direction, so that the largest of all is always told.
 */
export function selectDifferences(
  differences: readonly Difference[],
  leadsBetter: boolean,
  causes: readonly Difference[] = [],
): Selection {
  const leading = mergeTopics(differences.filter(({ isBetter }) => isBetter === leadsBetter))
  const opposite = mergeTopics(differences.filter(({ isBetter }) => isBetter !== leadsBetter))
  const cause = leading[0] && findCause(leading[0], causes)
  const larger = [leading, opposite].flatMap((side) => side.filter(({ size }) => size > side[0]!.size))
  const third = findLargest(larger)
  // A cause takes the place of the third clause, unless that is the largest difference.
  const hasRoom = !cause || (third?.key !== cause.key && third === findLargest(differences))
  const isTold = (each: Difference, index: number): boolean => index === 0 || (hasRoom && each === third)
  return { leading: leading.filter(isTold), cause, opposite: opposite.filter(isTold) }
}
