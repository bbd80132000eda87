import type { Millis } from '../../base/units.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValue, ParamValues } from '../../contract/param.ts'
import { type Figure, figuresOf, marginOf } from '../../contract/without.ts'
import type { Scenario } from '../scenario.ts'
import { differingFrom, withSettingAt } from '../tuning.ts'
import type { Sweep, SweepRunResult } from './sweep.ts'

/** What one run comes to at each value of one setting. */
export interface TradeOffQuestion {
  readonly scenario: Scenario
  readonly setting: string
  readonly until: Millis
}

/** The figures of the run with the setting at one value. */
export interface TradeOffPoint {
  readonly value: ParamValue
  readonly figures: Readonly<Record<string, number>>
}

/** A figure that a setting changes, with the points at which it is best and worst. */
export interface Effect {
  readonly key: string
  readonly figure: Figure
  readonly best: TradeOffPoint
  readonly worst: TradeOffPoint
}

/** Runs each of the values, and ends each run on the lab's figures. The seeds are the scenario's own plus `offsets`. */
export function createTradeOffSweep(
  lab: AnyLab,
  { scenario, setting, until }: TradeOffQuestion,
  values: readonly ParamValue[],
  offsets: readonly number[] = [0],
): Sweep {
  const cellOf = (value: ParamValue): ParamValues =>
    differingFrom(withSettingAt(lab, scenario.params, setting, value), scenario.params)
  const { seed } = scenario
  const scenarios = offsets.map((offset) => ({
    ...scenario,
    seed: offset > Number.MAX_SAFE_INTEGER - seed ? offset : seed + offset,
  }))
  return { scenarios, cells: values.map(cellOf), until, probes: [], goals: [], hasFigures: true }
}

/** Returns positions from 0 to `last`: both ends, and then the middle of each gap, up to `maxGaps` gaps. */
export function coarseToFine(last: number, maxGaps: number): readonly number[] {
  const positions = new Set<number>()
  for (let gaps = 1; gaps <= maxGaps; gaps *= 2)
    for (let step = 0; step <= gaps; step += 1) positions.add(Math.round((last * step) / gaps))
  return [...positions]
}

/** Returns a figure's value so that less is better. */
const harmOf = ({ key, figure }: Pick<Effect, 'key' | 'figure'>, { figures }: Pick<TradeOffPoint, 'figures'>): number =>
  (figures[key] ?? NaN) * (figure.isBenefit ? -1 : 1)

/** Whether a figure is better at one point than at another by a difference that matters. */
function isBetter(
  effect: Pick<Effect, 'key' | 'figure'>,
  here: Pick<TradeOffPoint, 'figures'>,
  there: Pick<TradeOffPoint, 'figures'>,
): boolean {
  const own = harmOf(effect, here)
  const other = harmOf(effect, there)
  return other - own >= marginOf(effect.figure, own, other)
}

/** The change of a figure, in units of the variation that chance gives a count of its size. */
function strengthOf(effect: Effect): number {
  const best = harmOf(effect, effect.best)
  const worst = harmOf(effect, effect.worst)
  return (worst - best) / marginOf({ ...effect.figure, isNoisy: true }, best, worst)
}

/** Lists the figures that differ between the points by more than their margin, most important first. */
function listEffects(lab: AnyLab, points: readonly TradeOffPoint[]): readonly Effect[] {
  const figures: Readonly<Record<string, Figure>> = lab.play ? figuresOf(lab.play.without) : {}
  return Object.entries(figures).flatMap(([key, figure]) => {
    const named = { key, figure }
    const ranked = points
      .filter((point) => Number.isFinite(harmOf(named, point)))
      .toSorted((a, b) => harmOf(named, a) - harmOf(named, b))
    const [best] = ranked
    const worst = ranked.at(-1)
    return best && worst && isBetter(named, best, worst) ? { ...named, best, worst } : []
  })
}

/** Whether, between some two points, one figure clearly improves while the other gets clearly worse. */
const pullApart = (a: Effect, b: Effect, points: readonly TradeOffPoint[]): boolean =>
  points.some((here) => points.some((there) => isBetter(a, here, there) && isBetter(b, there, here)))

/** A figure stands for its topic unless a later one changes this many times as much. */
const TOPIC_PREFERENCE = 3

/** Keeps one of the effects that measure the same thing. */
function onePerTopic(effects: readonly Effect[]): readonly Effect[] {
  const topicOf = ({ figure, key }: Effect): string => figure.topic ?? key
  return effects.filter((effect) => {
    const related = effects.filter((other) => topicOf(other) === topicOf(effect))
    const strongest = Math.max(...related.map(strengthOf))
    return effect === related.find((other) => strengthOf(other) * TOPIC_PREFERENCE >= strongest)
  })
}

/** What callers do not experience, such as messages sent, counts for less. */
const INTERNAL_WEIGHT = 0.25

/**
 * Returns the gain and the price that a setting changes most. If no two figures pull apart, it returns the one that
 * changes most, or none.
 */
export function findTradeOff(lab: AnyLab, points: readonly TradeOffPoint[]): readonly Effect[] {
  const effects = onePerTopic(listEffects(lab, points))
  const pairs = effects.flatMap((a, index) =>
    effects.slice(index + 1).flatMap((b) => (pullApart(a, b, points) ? [[a, b]] : [])),
  )
  const weigh = (choice: readonly Effect[]): number =>
    choice.reduce(
      (product, effect) => product * strengthOf(effect) * (effect.figure.isInternal ? INTERNAL_WEIGHT : 1),
      1,
    )
  const choices = pairs.length > 0 ? pairs : effects.map((effect) => [effect])
  return choices.toSorted((a, b) => weigh(b) - weigh(a))[0] ?? []
}

/** The other seeds on which an effect is tested, relative to the run's own. */
const OTHER_SEEDS: readonly number[] = [1, 2]

const listExtremes = (effects: readonly Effect[]): readonly ParamValue[] => [
  ...new Set(effects.flatMap(({ best, worst }) => [best.value, worst.value])),
]

/** Repeats the best and the worst point of each effect on other seeds. */
export const createChanceSweep = (lab: AnyLab, question: TradeOffQuestion, effects: readonly Effect[]): Sweep =>
  createTradeOffSweep(lab, question, listExtremes(effects), OTHER_SEEDS)

/** Returns the keys of the effects that are not clear on every other seed. `results` are those of `createChanceSweep`. */
export function listUnconfirmed(effects: readonly Effect[], results: readonly SweepRunResult[]): readonly string[] {
  const values = listExtremes(effects)
  const repeated = ({ value }: TradeOffPoint, seed: number): Pick<TradeOffPoint, 'figures'> => ({
    figures: results.find(({ run }) => run === seed * values.length + values.indexOf(value))?.figures ?? {},
  })
  const isRepeated = (effect: Effect): boolean =>
    OTHER_SEEDS.every((_, seed) => isBetter(effect, repeated(effect.best, seed), repeated(effect.worst, seed)))
  return effects.filter((effect) => !isRepeated(effect)).map(({ key }) => key)
}
