import type { Millis } from '../../base/units.ts'
import { type Difference, listDifferences, type Measured } from '../../contract/display/differences.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { figuresOf } from '../../contract/without.ts'
import type { Scenario } from '../scenario.ts'
import type { Sweep, SweepRunResult } from '../sweep/sweep.ts'
import { findLongestTimer, type Incident } from './incidents.ts'

/** What judges a lab's settings. */
export interface Judge {
  readonly lab: AnyLab
  readonly incidents: readonly Incident[]
  /** Resolves with a sweep's results in order. The same sweep is requested many times, so it should be cached. */
  readonly run: (sweep: Sweep) => Promise<readonly SweepRunResult[]>
}

/** A figure that some settings make worse than others in one incident. */
export interface Price extends Difference {
  readonly incident: Incident
}

/** The most important price of some settings, if they have one. */
export interface Finding {
  readonly price: Price | undefined
  /** The incidents that could be simulated to their end. */
  readonly tried: readonly Incident[]
}

/** The price of the After run's settings, with the most typical of the runs that show it. */
export interface Catch extends Finding {
  readonly example?: { readonly after: Scenario; readonly until: Millis }
}

/** Bounds the cost of a run to a few tenths of a second. */
const EVENT_LIMIT = 300_000

/** Runs an incident with these settings. */
export async function measure(
  { run }: Judge,
  { runs, until }: Incident,
  params: ParamValues,
): Promise<readonly Measured[]> {
  const scenarios = runs.map((scenario) => ({ ...scenario, params }))
  const results = await run({
    scenarios,
    cells: [{}],
    until,
    probes: [],
    goals: [],
    hasFigures: true,
    eventLimit: EVENT_LIMIT,
  })
  return results.map(({ figures = {} }) => ({ figures }))
}

const hasEnded = ({ figures }: Measured): boolean => Object.keys(figures).length > 0

/** Returns the difference in a price's figure and incident, if `params` do worse there than `reference`. */
export async function findLoss(
  judge: Judge,
  { key, figure, incident }: Price,
  params: ParamValues,
  reference: ParamValues,
): Promise<Price | undefined> {
  const own = await measure(judge, incident, params)
  const [difference] = listDifferences({ [key]: figure }, own, await measure(judge, incident, reference))
  return difference?.isBetter === false ? { ...difference, incident } : undefined
}

/** A broken guarantee comes first, and then what callers experience. */
export function severityOf({ figure }: Difference): number {
  if (figure.isViolation) return 2
  return figure.isInternal ? 0 : 1
}

const isOwn = ({ incident }: Price): boolean => incident.fault === undefined

/** The loss as a part of the larger value. The margins keep one event against none from counting as the largest. */
const shareOf = ({ figure: { margin = 1 }, gap, own, other }: Difference): number =>
  gap / (Math.max(own, other) + 3 * margin)

/** The user's own fault is preferred, unless another shows a loss that is this many times larger. */
const OWN_PREFERENCE = 2

const weightOf = (price: Price): number => shareOf(price) * (isOwn(price) ? OWN_PREFERENCE : 1)

/** Finds where `params` do worse than `reference`. Each incident offers the first of the lab's figures that is worse. */
export async function findPrice(
  judge: Judge,
  params: ParamValues,
  reference: ParamValues,
  isWanted?: (price: Price) => Promise<boolean>,
): Promise<Finding> {
  const figures = judge.lab.play ? figuresOf(judge.lab.play.without) : {}
  const prices: Price[] = []
  const tried: Incident[] = []
  for (const incident of judge.incidents) {
    const other = await measure(judge, incident, reference)
    if (!other.every(hasEnded)) continue
    const own = await measure(judge, incident, params)
    if (!own.every(hasEnded)) continue
    tried.push(incident)
    for (const loss of listDifferences(figures, own, other)) {
      const { definedBy = '', isMomentary } = loss.figure
      if (loss.isBetter || isMomentary || params[definedBy] !== reference[definedBy]) continue
      if (isWanted && !(await isWanted({ ...loss, incident }))) continue
      prices.push({ ...loss, incident })
      break
    }
  }
  prices.sort((a, b) => severityOf(b) - severityOf(a) || weightOf(b) - weightOf(a))
  return { price: prices[0], tried }
}

/** Whether a timer that starts as the fault ends is still running at the end of an incident. */
const outlasts = (timer: Millis, { runs, until }: Incident): boolean =>
  runs.some(({ acts }) => (acts.at(-1)?.at ?? 0) + timer > until)

/** Returns by how much `params` do worse than `reference` in each of a price's runs. */
async function listGaps(
  judge: Judge,
  { key, figure, incident }: Price,
  params: ParamValues,
  reference: ParamValues,
): Promise<readonly number[]> {
  const own = await measure(judge, incident, params)
  const other = await measure(judge, incident, reference)
  const sign = figure.isBenefit ? -1 : 1
  return own.map(({ figures }, run) => sign * (Number(figures[key]) - Number(other[run]?.figures[key])))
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
  const { incident } = price
  if (!outlasts(findLongestTimer(judge.lab, params, reference), incident)) return false
  const gaps = await listGaps(judge, price, params, reference)
  const run = gaps.findIndex((gap) => gap > 0)
  if (run < 0) return false
  const longer = { ...incident, runs: incident.runs.slice(run, run + 1), until: Math.round(1.5 * incident.until) }
  const [later = NaN] = await listGaps(judge, { ...price, incident: longer }, params, reference)
  return later > MIN_GROWTH * gaps[run]!
}

/** Finds the price of a change. Its incident lasts until the changed timers have expired, if their harm does. */
export async function findCatch(judge: Judge, after: ParamValues, before: ParamValues): Promise<Catch> {
  let { price, tried } = await findPrice(judge, after, before)
  if (!price) return { price, tried }
  if (await isCutShort(judge, price, after, before)) {
    const until = price.incident.until + findLongestTimer(judge.lab, after, before)
    price = (await findLoss(judge, { ...price, incident: { ...price.incident, until } }, after, before)) ?? price
  }
  const { gap: mean, incident } = price
  const distances = (await listGaps(judge, price, after, before)).map((gap) =>
    gap > 0 ? Math.abs(gap - mean) : Infinity,
  )
  const typical = incident.runs[distances.indexOf(Math.min(...distances))]!
  return { price, tried, example: { after: { ...typical, params: after }, until: incident.until } }
}
