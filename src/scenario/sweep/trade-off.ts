import { meanOf } from '../../contract/display/differences.ts'
import { type SliderStops, sliderStops } from '../../contract/display/slider-stops.ts'
import {
  type NumberParam,
  type Param,
  type ParamValue,
  type ParamValues,
  withDependentBounds,
} from '../../contract/param.ts'
import { withoutMove, withSettingAt } from '../tuning.ts'
import { type Finding, findLoss, findPrice, type Judge, measure, type Price } from './prices.ts'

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
  /** The means of the two runs. Before is not one of the points if it differs in other settings too. */
  readonly before: number
  readonly after: number
}

/** A slider's track is measured at the ends of this many equal parts. */
const TRACK_PARTS = 8
/** A choice has no two ends, and each of its options can fail in another way. */
const MAX_CHOICE_CHARTS = 3

type SettingsAt = (value: ParamValue) => ParamValues

/** Returns the axis of a slider's charts, which is its track. */
export const axisOf = (param: NumberParam, { setting, before, after }: SettingChange): SliderStops =>
  sliderStops(withDependentBounds(param, after), [Number(before[setting]), Number(after[setting])])

/** Returns the first price that `params` have against one of the references. */
async function findFirstPrice(judge: Judge, params: ParamValues, references: readonly ParamValues[]): Promise<Finding> {
  let finding: Finding = { price: undefined, tried: [] }
  for (const reference of references) {
    const next = await findPrice(judge, params, reference)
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
  const chart = { ...finding, points, before: await meanWith(before), after: await meanWith(after) }
  return price.figure.isBenefit ? asShortfall(chart) : chart
}

/** Replaces a count of good things by its distance from the chart's best, so that lower is better. */
function asShortfall(chart: TradeOffChart): TradeOffChart {
  const best = Math.max(chart.before || 0, ...chart.points.map(({ mean }) => mean || 0))
  const points = chart.points.map(({ value, mean }) => ({ value, mean: best - mean }))
  return { ...chart, points, before: best - chart.before, after: best - chart.after }
}

/** Each end is compared with Before's value. That can be as bad as the end itself, so values further inward follow. */
async function* chartSlider(judge: Judge, change: SettingChange, param: NumberParam, settingsAt: SettingsAt) {
  const axis = axisOf(param, change)
  const valueAt = (share: number): number => axis.valueAt(Math.round(share * axis.last))
  const before = Number(change.before[change.setting])
  const track = Array.from({ length: TRACK_PARTS + 1 }, (_, part) => valueAt(part / TRACK_PARTS))
  // A leftmost 0 that switches the setting off is drawn, but it is not a low value.
  const low = axis.valueAt(param.valueNames?.[valueAt(0)] === undefined ? 0 : 1)
  const high = valueAt(1)
  const values = [...new Set([...track, low, before, Number(change.after[change.setting])])].sort((a, b) => a - b)
  for (const side of ['low', 'high'] as const) {
    const end = side === 'low' ? low : high
    const references = [before, valueAt(0.5), low, high].filter((value) => value !== end)
    let finding = await findFirstPrice(judge, settingsAt(end), references.map(settingsAt))
    // An end can mean "no limit", or be too large to simulate, while the values on the way to it do harm.
    const onSide = side === 'low' ? values.filter((at) => at < before) : values.filter((at) => at > before).toReversed()
    for (const value of onSide.filter((at, index) => index === 1 || at === change.after[change.setting])) {
      if (finding.price) break
      const inward = await findPrice(judge, settingsAt(value), settingsAt(before))
      if (inward.price) finding = inward
    }
    yield { ...(await drawChart(judge, change, finding, values, settingsAt)), side }
  }
}

/** Draws the price of After's option, that of Before's, and that of any other which those charts do not show as worse. */
async function* chartChoice(
  judge: Judge,
  change: SettingChange,
  values: readonly ParamValue[],
  settingsAt: SettingsAt,
) {
  const chosen = [change.after, change.before].flatMap((params) => params[change.setting] ?? [])
  const drawn: Price[] = []
  let finding: Finding = { price: undefined, tried: [] }
  async function isShownWorse(params: ParamValues, reference: ParamValues): Promise<boolean> {
    for (const price of drawn)
      if (
        findLoss(price, await measure(judge, price.incident, params), await measure(judge, price.incident, reference))
      )
        return true
    return false
  }
  for (const value of new Set([...chosen, ...values])) {
    const other = [...chosen.toReversed(), ...values].find((each) => each !== value)
    if (other === undefined || (await isShownWorse(settingsAt(value), settingsAt(other)))) continue
    finding = await findPrice(judge, settingsAt(value), settingsAt(other))
    if (!finding.price) continue
    drawn.push(finding.price)
    yield await drawChart(judge, change, finding, values, settingsAt)
    if (drawn.length === MAX_CHOICE_CHARTS) return
  }
  if (drawn.length < 2) yield await drawChart(judge, change, { ...finding, price: undefined }, values, settingsAt)
}

/** Measures what goes wrong at each end of a slider, or with the options of a choice, and yields one chart after another. */
export function chartTradeOff(judge: Judge, change: SettingChange): AsyncIterable<TradeOffChart> {
  const { lab } = judge
  const { setting, before, after } = change
  const param: Param = lab.params[setting]
  const base = withoutMove(lab, after, before, setting)
  const settingsAt: SettingsAt = (value) => withSettingAt(lab, base, setting, value)
  if (param.kind === 'number') return chartSlider(judge, change, param, settingsAt)
  return chartChoice(judge, change, param.kind === 'choice' ? Object.keys(param.options) : [false, true], settingsAt)
}
