import type { Millis } from '../../base/units.ts'
import { type Difference, listDifferences, type Measured } from '../../contract/display/differences.ts'
import type { AnyLab } from '../../contract/lab.ts'
import type { ParamValues } from '../../contract/param.ts'
import { figuresOf } from '../../contract/without.ts'
import type { Scenario } from '../scenario.ts'
import { findLongestTimer, type Incident } from './incidents.ts'
import type { Sweep, SweepRunResult } from './sweep.ts'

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

/** The price of the After run's settings, with the figures of one run that shows it. */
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

/** Returns the difference in a price's figure, if the first runs are worse in it. */
export const findLoss = (
  { key, figure }: Price,
  own: readonly Measured[],
  other: readonly Measured[],
): Difference | undefined => listDifferences({ [key]: figure }, own, other).find(({ isBetter }) => !isBetter)

/** A broken guarantee comes first, and then what callers experience. */
function severityOf({ figure }: Difference): number {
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
export async function findPrice(judge: Judge, params: ParamValues, reference: ParamValues): Promise<Finding> {
  const figures = judge.lab.play ? figuresOf(judge.lab.play.without) : {}
  const prices: Price[] = []
  const tried: Incident[] = []
  for (const incident of judge.incidents) {
    const other = await measure(judge, incident, reference)
    if (!other.every(hasEnded)) continue
    const own = await measure(judge, incident, params)
    if (!own.every(hasEnded)) continue
    tried.push(incident)
    const loss = listDifferences(figures, own, other).find(({ figure, isBetter }) => !isBetter && !figure.isMomentary)
    if (loss) prices.push({ ...loss, incident })
  }
  prices.sort((a, b) => severityOf(b) - severityOf(a) || weightOf(b) - weightOf(a))
  return { price: prices[0], tried }
}

/** Finds the price of a change, and the most typical of the runs that show it. */
export async function findCatch(judge: Judge, after: ParamValues, before: ParamValues): Promise<Catch> {
  const finding = await findPrice(judge, after, before)
  const { price, tried } = finding
  if (!price) return finding
  const findExample = async (incident: Incident) => {
    const own = await measure(judge, incident, after)
    const other = await measure(judge, incident, before)
    const losses = incident.runs.flatMap((run, index) => {
      const loss = findLoss(price, own.slice(index, index + 1), other.slice(index, index + 1))
      return loss
        ? { price: { ...loss, incident }, example: { after: { ...run, params: after }, until: incident.until } }
        : []
    })
    return losses.toSorted((a, b) => Math.abs(a.price.gap - price.gap) - Math.abs(b.price.gap - price.gap))[0]
  }
  const typical = await findExample(price.incident)
  if (!typical) return finding
  // The harm of a timer that outlasts the incident is not over at the incident's end.
  const { after: run, until } = typical.example
  const timer = findLongestTimer(judge.lab, after, before)
  const isCutShort = (run.acts.at(-1)?.at ?? 0) + timer > until
  const whole = isCutShort ? await findExample({ ...price.incident, runs: [run], until: until + timer }) : undefined
  return { ...(whole ?? typical), tried }
}
