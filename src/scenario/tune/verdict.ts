import type { Millis } from '../../base/units.ts'
import type { ParamValues } from '../../contract/param.ts'
import type { Scenario } from '../scenario.ts'
import { findLongestTimer, type Incident } from './incidents.ts'
import {
  findLoss,
  hasSameFigure,
  isOwn,
  type Judge,
  listPrices,
  measurePrice,
  type Price,
  severityOf,
} from './prices.ts'

/** What a change of settings gains and costs over whole incidents. */
export interface Verdict {
  /** The price of Before's settings, so its `own` value is Before's. */
  readonly gain: Price | undefined
  /** The catch, which is the price of After's settings. */
  readonly price: Price | undefined
  /** The incidents that could be simulated to their end. */
  readonly tried: readonly Incident[]
  /** The most typical of the runs that show the catch. */
  readonly example?: { readonly after: Scenario; readonly until: Millis }
}

/** Whether a timer that starts as the fault ends is still running at the end of an incident. */
const outlasts = (timer: Millis, { runs, until }: Incident): boolean =>
  runs.some(({ acts }) => (acts.at(-1)?.at ?? 0) + timer > until)

/** Returns by how much `params` do worse than `reference` in each of a price's runs. */
async function listGaps(
  judge: Judge,
  price: Price,
  params: ParamValues,
  reference: ParamValues,
): Promise<readonly number[]> {
  const own = await measurePrice(judge, price, params)
  const other = await measurePrice(judge, price, reference)
  const sign = price.figure.isBenefit ? -1 : 1
  return own.map(({ figures }, run) => sign * (Number(figures[price.key]) - Number(other[run]?.figures[price.key])))
}

/** A loss is not over if it grows by this factor in a run that is half as long again. */
const MIN_GROWTH = 1.1

/** Whether a timer in `params` outlasts a price's incident, and its harm goes on. */
export async function isCutShort(
  judge: Judge,
  price: Price,
  params: ParamValues,
  reference: ParamValues,
): Promise<boolean> {
  const { incident, runs } = price
  if (!outlasts(findLongestTimer(judge.lab, params, reference), incident)) return false
  const gaps = await listGaps(judge, price, params, reference)
  const first = gaps.findIndex((gap) => gap > 0)
  if (first < 0) return false
  const longer = { ...incident, runs: [incident.runs[runs[first]!]!], until: Math.round(1.5 * incident.until) }
  const [later = NaN] = await listGaps(judge, { ...price, incident: longer, runs: [0] }, params, reference)
  return later > MIN_GROWTH * gaps[first]!
}

/** Extends a price's incident until the changed timers have expired, if their harm lasts that long. */
async function followToEnd(judge: Judge, price: Price, after: ParamValues, before: ParamValues): Promise<Price> {
  if (!(await isCutShort(judge, price, after, before))) return price
  const until = price.incident.until + findLongestTimer(judge.lab, after, before)
  return (await findLoss(judge, { ...price, incident: { ...price.incident, until } }, after, before)) ?? price
}

/**
 * One lucky run is no gain. Of equally severe gains, the one in the user's own incident is what the change was for.
 * Otherwise one in another figure than the catch is preferred, so that the two do not seem to contradict each other.
 */
function selectGain(prices: readonly Price[], caught: Price | undefined): Price | undefined {
  const gains = prices.filter(({ isOutlier }) => !isOutlier)
  const own = gains.find((gain) => isOwn(gain) && severityOf(gain) === severityOf(gains[0]!))
  return own ?? gains.find((gain) => !hasSameFigure(gain, caught)) ?? gains[0]
}

/** Finds the gain and the catch of a change. Both come from the same runs. */
export async function findVerdict(judge: Judge, after: ParamValues, before: ParamValues): Promise<Verdict> {
  const { prices, tried } = await listPrices(judge, after, before)
  const gain = selectGain((await listPrices({ ...judge, incidents: tried }, before, after)).prices, prices[0])
  if (!prices[0]) return { gain, price: undefined, tried }

  const price = await followToEnd(judge, prices[0], after, before)
  const { gap: mean, incident, runs } = price
  const gaps = await listGaps(judge, price, after, before)
  const distances = gaps.map((gap) => (gap > 0 ? Math.abs(gap - mean) : Infinity))
  const typical = incident.runs[runs[distances.indexOf(Math.min(...distances))]!]!
  return { gain, price, tried, example: { after: { ...typical, params: after }, until: incident.until } }
}
