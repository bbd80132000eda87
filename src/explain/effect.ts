import type { Caption } from '../contract/caption.ts'
import { type Difference, listDifferences } from '../contract/display/differences.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { Numbers } from '../contract/run-state.ts'
import { type Figure, figuresOf } from '../contract/without.ts'
import type { Position } from '../sim/model.ts'

/** A cause must account for this share of an effect. */
export const MOST = 0.5
/** More load makes any event more frequent, so the cause of an event must account for nearly all occurrences. */
const NEARLY_ALL = 0.85

/** The key under which the occurrences of an effect's part are counted beside the lab's figures. */
export const OCCURRENCES = 'occurrences'
const occurrences: Figure = { label: 'Occurrences', text: '', read: () => NaN }

/** What is to be explained: an occurrence of a part, a caption, or both. */
export interface Effect {
  /** Where the caption was read or, without one, where the part occurred. */
  readonly position: Position
  readonly part: number | undefined
  readonly caption: Caption | undefined
}

/** A figure by which an effect is weighed, and the share of it that a cause must account for. */
export interface Measure {
  readonly key: string
  readonly figure: Figure
  readonly needed: number
}

/** A run's figures around a question. */
export interface Amounts {
  /** What was added from shortly before the effect up to the question. */
  readonly recent: Numbers
  /** The same, up to shortly after the question. */
  readonly around: Numbers
  /** The values of the whole run, at the question. */
  readonly total: Numbers
}

/** A system has no figures. */
export const listFigures = ({ play }: AnyLab): readonly (readonly [string, Figure])[] =>
  play ? Object.entries(figuresOf(play.without)) : []

export const readFigures = (lab: AnyLab, world: unknown, params: unknown, now: number): Numbers =>
  Object.fromEntries(listFigures(lab).map(([key, { read }]) => [key, read(world, params as never, now)]))

/** Whether callers suffer what a figure counts. A count of successes also falls with the load, which harms nobody. */
export const isHarm = ({ isBenefit, isInternal }: Figure): boolean => !isBenefit && !isInternal

/** Lists what can weigh an effect, in order: harm so far, a harmful event, harm to come, any event, other figures. */
export function listMeasures(lab: AnyLab, { caption, part = -1 }: Effect, actual: Amounts): readonly Measure[] {
  const figures = caption ? listFigures(lab).map(([key, figure]) => ({ key, figure, needed: MOST })) : []
  const harms = figures.filter(({ figure }) => isHarm(figure))
  const event = { key: OCCURRENCES, figure: occurrences, needed: NEARLY_ALL }
  const { tone = 'plain' } = lab.partRegistry.texts[part] ?? {}
  const harmfulEvent = ['plain', 'fine', 'idle'].includes(tone) ? [] : [event, { ...event, needed: MOST }]
  return [...new Set([...harms.filter((harm) => hasShown(harm, actual)), ...harmfulEvent, ...harms, event, ...figures])]
}

/** Returns how two runs differ in a measure, if by more than chance. */
export const compare = ({ figure, key }: Measure, own: Numbers, other: Numbers): Difference | undefined =>
  listDifferences({ [key]: figure }, [{ figures: own }], [{ figures: other }])[0]

export const hasShown = ({ figure: { margin = 1 }, key }: Measure, { recent }: Amounts): boolean =>
  (recent[key] ?? 0) >= margin

function computeShare({ figure, key }: Measure, { [key]: own = 0 }: Numbers, { [key]: other = 0 }: Numbers): number {
  const [more, less] = figure.isBenefit ? [other, own] : [own, other]
  return more > 0 ? Math.min(1, 1 - less / more) : 0
}

/** Returns the share of a run's effect that another run lacks. An unfinished replay proves nothing. */
export function findRemovedShare(measure: Measure, run: Amounts | undefined, other: Amounts | undefined): number {
  if (!run || !other || !compare(measure, run.around, other.around)) return 0
  const share = computeShare(measure, run.around, other.around)
  if (!hasShown(measure, run)) return share
  const hasOnlyMoved = computeShare(measure, run.total, other.total) <= 0
  // What only prolongs the effect beyond the question has not caused it.
  return hasOnlyMoved ? 0 : Math.min(share, computeShare(measure, run.recent, other.recent))
}
