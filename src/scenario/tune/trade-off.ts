import { meanOf } from '../../contract/display/differences.ts'
import { type SliderStops, sliderStops } from '../../contract/display/slider-stops.ts'
import {
  type NumberParam,
  type Param,
  type ParamValue,
  type ParamValues,
  withDependentBounds,
} from '../../contract/param.ts'
import { type Finding, findLoss, findPrice, isCutShort, type Judge, measure, type Price, severityOf } from './prices.ts'
import { listOwnChanges, withoutMove, withSettingAt } from './tuning.ts'

/** All settings of the two runs, and the one in use. */
export interface SettingChange {
  readonly setting: string
  readonly before: ParamValues
  readonly after: ParamValues
}

/** The mean of a figure with the setting at one value. NaN if the figure does not apply, or the runs are too large. */
export interface TradeOffPoint {
  readonly value: ParamValue
  readonly mean: number
}

/** One price across a setting's values, where lower is better. It has no points if no price was found. */
export interface TradeOffChart extends Finding {
  /** The end of a slider whose price this is. A choice has none. */
  readonly side?: 'low' | 'high'
  readonly points: readonly TradeOffPoint[]
  /** Set if the points stop where the timer outlasts the runs, and longer runs show that the harm goes on. */
  readonly keepsRising?: boolean
  /** The means of the two runs. Before is not one of the points if it differs in other settings too. */
  readonly before: number
  readonly after: number
  /** Whether they differ by more than chance. */
  readonly differs?: boolean
}

/** A slider's track is measured at the ends of this many equal parts. */
const TRACK_PARTS = 8
/** A choice has no two ends, and each of its options can fail in another way. */
const MAX_CHOICE_CHARTS = 3

/** Runs that are extended for a long timer are costly. Timers below this part of them look alike, and are left out. */
const MIN_TIMER_SHARE = 0.1

type SettingsAt = (value: ParamValue) => ParamValues

/** Returns the axis of a slider's charts, which is its track. */
export const axisOf = (param: NumberParam, { setting, before, after }: SettingChange): SliderStops =>
  sliderStops(withDependentBounds(param, after), [Number(before[setting]), Number(after[setting])])

/** Returns the first price that `params` have against one of the references, if possible a wanted one. */
async function findFirstPrice(
  judge: Judge,
  params: ParamValues,
  references: readonly ParamValues[],
  isWanted?: (price: Price) => Promise<boolean>,
): Promise<Finding> {
  let finding: Finding = { price: undefined, tried: [] }
  for (const reference of references) {
    const wanted = await findPrice(judge, params, reference, isWanted)
    const next = wanted.price ? wanted : await findPrice(judge, params, reference)
    if (next.price) return next
    if (next.tried.length > finding.tried.length) finding = next
  }
  return finding
}

async function drawChart(
  judge: Judge,
  { setting, before, after }: SettingChange,
  finding: Finding,
  values: readonly ParamValue[],
  settingsAt: SettingsAt,
): Promise<TradeOffChart> {
  const { price } = finding
  if (!price) return { ...finding, points: [], before: NaN, after: NaN }
  const meanWith = async (params: ParamValues): Promise<number> =>
    meanOf(await measure(judge, price.incident, params), price.key)
  const points: TradeOffPoint[] = []
  for (const value of values)
    points.push({ value, mean: await meanWith(value === after[setting] ? after : settingsAt(value)) })
  const differs = Boolean(
    (await findLoss(judge, price, after, before)) ?? (await findLoss(judge, price, before, after)),
  )
  const chart = { ...finding, points, differs, before: await meanWith(before), after: await meanWith(after) }
  return price.figure.isBenefit ? asShortfall(chart) : chart
}

/** Replaces a count of good things by its distance from the chart's best, so that lower is better. */
function asShortfall(chart: TradeOffChart): TradeOffChart {
  const best = Math.max(chart.before || 0, ...chart.points.map(({ mean }) => mean || 0))
  const points = chart.points.map(({ value, mean }) => ({ value, mean: best - mean }))
  return { ...chart, points, before: best - chart.before, after: best - chart.after }
}

/** Finds the price of the first of `values`, which run from one end of a slider to the other. */
async function findPriceOfEnd(
  judge: Judge,
  { setting, before, after }: SettingChange,
  values: readonly number[],
  settingsAt: SettingsAt,
  caught: Price | undefined,
): Promise<Finding> {
  const start = Number(before[setting])
  const end = settingsAt(values[0]!)
  const opposite = settingsAt(values.at(-1)!)
  /** A figure that rises at both ends belongs to the worse one, so that the two charts differ. */
  async function isWorstHere({ figure, incident, key }: Price): Promise<boolean> {
    const usual = judge.incidents.find(({ runs }) => runs === incident.runs) ?? incident
    const here = meanOf(await measure(judge, usual, end), key)
    const there = meanOf(await measure(judge, usual, opposite), key)
    return !(figure.isBenefit ? there <= here : there >= here)
  }
  // Before's value can be as bad as the end itself, so values further inward follow.
  const references = [settingsAt(start), settingsAt(values[Math.floor(values.length / 2)]!), opposite]
  const finding = await findFirstPrice(judge, end, references, isWorstHere)
  const onSide = values.slice(0, Math.max(0, values.indexOf(start)))
  if (caught && onSide.includes(Number(after[setting]))) {
    const { price } = finding
    if (!price || (severityOf(caught) >= severityOf(price) && (await isWorstHere(caught))))
      return { ...finding, price: caught }
  }
  // An end can be too large to simulate, while the values on the way to it do harm.
  const inward = onSide[1]
  if (finding.price || inward === undefined) return finding
  const nearer = await findPrice(judge, settingsAt(inward), settingsAt(start))
  return nearer.price ? nearer : finding
}

async function* chartSlider(
  judge: Judge,
  change: SettingChange,
  param: NumberParam,
  settingsAt: SettingsAt,
  caught: Price | undefined,
): AsyncIterable<TradeOffChart> {
  const axis = axisOf(param, change)
  const chosen = [change.before, change.after].map((params) => Number(params[change.setting]))
  const track = Array.from({ length: TRACK_PARTS + 1 }, (_, part) =>
    axis.valueAt(Math.round((part / TRACK_PARTS) * axis.last)),
  )
  // A leftmost 0 that switches the setting off is drawn, but it is not a low value.
  const low = axis.valueAt(param.valueNames?.[axis.valueAt(0)] === undefined ? 0 : 1)
  const values = [...new Set([...track, low, ...chosen])].sort((a, b) => a - b)
  const ordered = values.filter((value) => value >= low)
  const tooLow = await findPriceOfEnd(judge, change, ordered, settingsAt, caught)
  yield { ...(await drawChart(judge, change, tooLow, values, settingsAt)), side: 'low' }

  const tooHigh = await findPriceOfEnd(judge, change, ordered.toReversed(), settingsAt, caught)
  const { price } = tooHigh
  let drawn = values
  let keepsRising = false
  if (price && param.unit === 'ms') {
    const { incident } = price
    const cut = Math.max(...chosen, incident.until)
    const high = axis.valueAt(axis.last)
    keepsRising = cut < high && (await isCutShort(judge, price, settingsAt(high), settingsAt(chosen[0]!)))
    const shortest = judge.incidents.includes(incident) ? 0 : MIN_TIMER_SHARE * incident.until
    const longest = keepsRising ? cut : high
    drawn = values.filter((value) => value <= low || chosen.includes(value) || (value >= shortest && value <= longest))
  }
  yield { ...(await drawChart(judge, change, tooHigh, drawn, settingsAt)), side: 'high', keepsRising }
}

/** Draws the price of Before's option, that of After's, and that of any other which those charts do not show as worse. */
async function* chartChoice(
  judge: Judge,
  change: SettingChange,
  values: readonly ParamValue[],
  settingsAt: SettingsAt,
) {
  const chosen = [change.before, change.after].flatMap((params) => params[change.setting] ?? [])
  const drawn: Price[] = []
  let finding: Finding = { price: undefined, tried: [] }
  async function isShownWorse(params: ParamValues, reference: ParamValues): Promise<boolean> {
    for (const price of drawn) if (await findLoss(judge, price, params, reference)) return true
    return false
  }
  for (const value of new Set([...chosen, ...values])) {
    const other = [...chosen, ...values].find((each) => each !== value)
    if (other === undefined || (await isShownWorse(settingsAt(value), settingsAt(other)))) continue
    // Before's option can beat After's, and still lose to a third.
    const references = value === change.before[change.setting] ? [other, ...values] : [other]
    finding = await findFirstPrice(judge, settingsAt(value), references.map(settingsAt))
    if (!finding.price) continue
    drawn.push(finding.price)
    yield await drawChart(judge, change, finding, values, settingsAt)
    if (drawn.length === MAX_CHOICE_CHARTS) return
  }
  if (drawn.length < 2) yield await drawChart(judge, change, { ...finding, price: undefined }, values, settingsAt)
}

/**
 * Measures what goes wrong at each end of a slider, or with the options of a choice, and yields one chart after another.
 * A slider's chart draws the `caught` price where it can, so that the two give the same figures.
 */
export function chartTradeOff(
  judge: Judge,
  change: SettingChange,
  caught: Price | undefined,
): AsyncIterable<TradeOffChart> {
  const { lab } = judge
  const { setting, before, after } = change
  const param: Param = lab.params[setting]
  const base = withoutMove(lab, after, before, setting)
  const settingsAt: SettingsAt = (value) => withSettingAt(lab, base, setting, value)
  // The catch of several changes may be the price of another setting.
  const own = listOwnChanges(lab, after, before).length === 1 ? caught : undefined
  if (param.kind === 'number') return chartSlider(judge, change, param, settingsAt, own)
  return chartChoice(judge, change, param.kind === 'choice' ? Object.keys(param.options) : [false, true], settingsAt)
}
