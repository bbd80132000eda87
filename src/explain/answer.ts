import { capitalize, type Millis } from '../base/units.ts'
import type { LabComparison } from '../contract/comparison.ts'
import { labOf } from '../contract/derive.ts'
import { designOf } from '../contract/design/design-slot.ts'
import { toCompared } from '../contract/display/comparison-table.ts'
import {
  findChartedGain,
  summarizeWithout,
  tellLoss,
  type WithoutSummary,
} from '../contract/display/comparison-text.ts'
import { inSentence } from '../contract/display/tuning-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { PLAY, playSpeedOf } from '../contract/play.ts'
import { figuresOf, listChartedFigures, type RunOutcome, readOutcome, type Without } from '../contract/without.ts'
import { startRun } from '../experiment/condition.ts'
import { findReason, type Reason, readSituation } from '../scenario/comparison.ts'
import {
  focusOn,
  listRemovable,
  type ResolvedRun,
  resolveOtherRun,
  withFigures,
  withPushedSettings,
} from '../scenario/other-run.ts'
import { paramsAt } from '../scenario/run.ts'
import { type OtherRun, presetScenario, type Scenario } from '../scenario/scenario.ts'
import { findStrategyChange, findStrategyEpisode } from '../scenario/strategy.ts'
import { appendFitting, fitsBeat } from './beats/action-beat.ts'

/** Progress is reported after this many events. */
export const SLICE = { events: 50_000 }
/** This many other seeds must all agree on a gain that is small. Each costs two replays. */
const OTHER_SEEDS = 2
/** A gain that several seeds repeat counts from this part of the figure on, even if one seed could owe it to chance. */
const SMALL_GAIN = 0.1
/** The mechanism's first intervention is found to within this part of the incident. */
const SEARCH_STEP = 1 / 500
/** For this much playback after an action, a missing gain may only mean that the action has had no time to act. */
const EARLY: Millis = 10_000

/** An incident of a run. */
export interface ComparedPeriod {
  readonly scenario: Scenario
  readonly from: Millis
  readonly to: Millis
  /** False if the run has not been played to the incident's end. */
  readonly isOver: boolean
  /** Other values of the settings that decided the incident. */
  readonly setting?: ParamValues | undefined
}

/** What one incident and its other run show. */
export interface Answer {
  /**
   * `gain`: the mechanism or the restored setting helped. `harm` and `noGain`: it did not, for a reason that the text
   * gives. `open`: there is no gain, and no known reason.
   */
  readonly kind: 'gain' | 'harm' | 'noGain' | 'open'
  readonly other: OtherRun
  /** The other run's title. */
  readonly title: string
  readonly text: string
  /** The key of the figure to chart. */
  readonly gain: string
  /** The keys of the figures that the text can quote, which the table must have. */
  readonly figures: readonly string[]
}

/** Two runs at the end of an incident, and the lab whose declaration weighs them. */
interface Pair {
  readonly lab: AnyLab
  readonly second: ResolvedRun
  readonly withIt: RunOutcome
  readonly withoutIt: RunOutcome
}

/** Yields the completed share of each replay, and 1 at its end. */
type Replays<Result> = Generator<number, Result>

/** Whether the other run has the mechanism or setting, and the user's run does not. */
const isRestored = ({ other }: ResolvedRun): boolean => other.kind === 'restored' || other.kind === 'settings'

/** Returns a run's outcome at `to`, with its totals from `since`. */
function* replay(named: AnyLab, judged: AnyLab, scenario: Scenario, since: Millis, to: Millis): Replays<RunOutcome> {
  const active = labOf(named, scenario.params)
  const run = startRun(active, scenario)
  function* readAt(time: Millis): Replays<RunOutcome> {
    while (run.advance({ time, event: Infinity }, SLICE) === 'behind') yield run.now / (to + 1)
    if (run.now < time) throw new Error('One of the two runs stopped before the end of the incident.')
    return readOutcome(judged.play!.without as Without, run, active.interceptions?.(run.world))
  }
  const start = since > 0 ? yield* readAt(since) : undefined
  const outcome = yield* readAt(to)
  yield 1
  return toCompared(judged, outcome, start?.figures)
}

/** Returns a time just before a figure first changes in the incident, or else the incident's end. */
function* findFirstChange(lab: AnyLab, { from, scenario, to }: ComparedPeriod, key: string): Replays<Millis> {
  const without = lab.play!.without as Without
  const { read } = { ...figuresOf(without), ...without.causes }[key]!
  const run = startRun(lab, scenario)
  const step = Math.max(1, Math.round((to - from) * SEARCH_STEP))
  let before: number | undefined
  for (let time = from; time < to + step; time += step) {
    while (run.advance({ time: Math.min(time, to), event: Infinity }, SLICE) === 'behind') yield run.now / (to + 1)
    const value = read(run.world, run.params, run.now)
    before ??= value
    if (value !== before) return time - step
  }
  return to
}

function summarize({ lab, second, withIt, withoutIt }: Pair, isOver: boolean): WithoutSummary {
  const period = second.since > 0 ? 'Since the switch,' : isOver ? 'Overall,' : 'So far,'
  const opening = isRestored(second) ? `${second.since > 0 ? `${period} replayed` : 'Replayed'}` : period
  const tell = (other: RunOutcome, isBrief: boolean): WithoutSummary => {
    const summary = summarizeWithout(lab, withIt, other, opening, isBrief)
    // The long name of a setting can leave no room for a price, which the table still has.
    return isBrief && isRestored(second) && !fitsBeat(summary.text) ? { ...summary, text: summary.lead } : summary
  }
  // A gain stands even if the latest fault has yet to harm the run without the mechanism.
  const { awaits, ...reached } = withoutIt
  const other = awaits && tell(reached, true).hasGain ? reached : withoutIt
  const full = tell(other, false)
  return fitsBeat(full.text) ? full : tell(other, true)
}

const hasGain = (pair: Pair): boolean => summarize(pair, true).hasGain

/** A figure of the last few seconds says nothing about an incident that is over. */
function omitMomentaryPrices(lab: AnyLab): AnyLab {
  const prices = Object.entries((lab.play!.without as Without).prices)
  return withFigures(lab, { prices: Object.fromEntries(prices.filter(([, { isMomentary }]) => !isMomentary)) })
}

/** Returns the other run that restores the setting that decided, unless the run has always had Play's value for it. */
function restoreSetting(lab: AnyLab, { scenario, setting: set = {}, to }: ComparedPeriod): OtherRun | undefined {
  const usual = presetScenario(lab, PLAY).params
  const isChosen = (params: ParamValues): boolean =>
    Object.keys(set).some((key) => params[key] !== usual[key] && params[key] !== set[key])
  const params = [0, ...scenario.acts.flatMap(({ at }) => (at <= to ? at : []))]
    .map((at) => paramsAt(lab, scenario, at))
    .findLast(isChosen)
  return params && { kind: 'settings', overrides: withPushedSettings(lab, params, set) }
}

/** Returns a pair in which the restored setting gains, if need be in harm that the mechanism is not meant to prevent. */
function* weighSetting(named: AnyLab, replayed: Pair, period: ComparedPeriod): Replays<Pair | undefined> {
  // The runs differ in the setting, even if both lack the mechanism.
  const pair = { ...replayed, withIt: { ...replayed.withIt, isOff: false } }
  if (hasGain(pair)) return pair
  const without = pair.lab.play!.without as Without
  const charted = listChartedFigures(without)
  const effects = Object.entries(without.effects ?? {}).filter(([key]) => `without.${key}` in charted)
  const wider = { ...pair, lab: withFigures(pair.lab, { gains: { ...without.gains, ...Object.fromEntries(effects) } }) }
  return hasGain(wider) && (yield* gainsOnOtherSeeds(named, wider, period)) ? wider : undefined
}

/**
 * Chooses the other run: with the mechanism or setting that the user took away, without a change of strategy during the
 * incident, or else without the mechanism that the incident tested.
 */
function* choosePair(named: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<Pair> {
  const { from, scenario, to } = period
  const main = labOf(named, scenario.params)
  const situation = readSituation(named, scenario, from, to)
  const { keepUntil, removables = [] } = designOf(scenario.params) === '' ? comparison : {}
  const part = listRemovable(removables, situation.params).find(({ applies }) => applies(situation))
  const judge = (lab: AnyLab): AnyLab => (period.isOver ? omitMomentaryPrices(lab) : lab)
  const lab = judge(part ? focusOn(main, part) : main)
  const switched = findStrategyChange(main, scenario, to)
  const ownRun = yield* replay(named, lab, scenario, switched, to)
  function* pairWith(other: OtherRun): Replays<Pair> {
    const second = resolveOtherRun(main, scenario, other, to, removables)
    // Only the run without a further mechanism is judged by that mechanism's gain.
    const judged = other.kind === 'without' ? lab : judge(main)
    const isKnown = second.since === switched && (other.kind === 'without' || !part)
    const own = isKnown ? ownRun : yield* replay(named, judged, scenario, second.since, to)
    const theirs = yield* replay(named, judged, second.scenario, second.since, to)
    const [withIt, withoutIt] = isRestored(second) ? [theirs, own] : [own, theirs]
    return { lab: judged, second, withIt: { ...withIt, name: second.name }, withoutIt }
  }
  const turnedOn = ownRun.isOff && (yield* pairWith({ kind: 'restored' }))
  if (turnedOn && hasGain(turnedOn)) return turnedOn
  const setting = restoreSetting(main, period)
  const restored = setting && (yield* weighSetting(named, yield* pairWith(setting), period))
  if (restored) return restored
  if (turnedOn) return turnedOn
  const firstAction = scenario.acts.find(({ at }) => from <= at && at <= to)?.at ?? 0
  const episode = switched > firstAction && findStrategyEpisode(main, scenario, to)
  const unswitched = episode && (yield* pairWith({ kind: 'action', episode }))
  if (unswitched && hasGain(unswitched)) return unswitched
  const interventions = keepUntil?.(situation)
  const at = interventions ? yield* findFirstChange(main, period, interventions) : firstAction
  return yield* pairWith({ kind: 'without', ...(part && { part: part.gain }), ...(at > 0 && { from: at }) })
}

/** Returns the pair weighed by the first gain in which the mechanism is ahead, but by less than the margin for chance. */
function findSmallGain(pair: Pair): Pair | undefined {
  const { lab, withoutIt } = pair
  return Object.entries((lab.play!.without as Without).gains)
    .map(([key, { isNoisy: _, ...figure }]) => {
      const margin = Math.max(figure.margin ?? 1, SMALL_GAIN * withoutIt.figures[key]!)
      return { ...pair, lab: withFigures(lab, { gains: { [key]: { ...figure, margin } } }) }
    })
    .find(hasGain)
}

function* gainsOnOtherSeeds(named: AnyLab, pair: Pair, { scenario, to }: ComparedPeriod): Replays<boolean> {
  const { lab, second } = pair
  const [first, other] = isRestored(second) ? [second.scenario, scenario] : [scenario, second.scenario]
  for (let step = 1; step <= OTHER_SEEDS; step += 1) {
    const seed = scenario.seed > Number.MAX_SAFE_INTEGER - OTHER_SEEDS ? step : scenario.seed + step
    const withIt = yield* replay(named, lab, { ...first, seed }, second.since, to)
    const withoutIt = yield* replay(named, lab, { ...other, seed }, second.since, to)
    if (!hasGain({ ...pair, withIt, withoutIt })) return false
  }
  return true
}

/** Keeps the start of an incident from being read as its verdict, if the beat has room. */
function adviseToPlayOn(lab: AnyLab, { from, isOver, scenario, to }: ComparedPeriod, text: string): string {
  const lastAction = Math.max(from, scenario.acts.findLast(({ at }) => at <= to)?.at ?? 0)
  if (isOver || to - lastAction >= EARLY * playSpeedOf(lab)) return text
  return [`${text} Play on to see more.`, `${text} Play on.`].find(fitsBeat) ?? text
}

/** A reason describes the run with the mechanism, which need not be the user's, and only the time that the totals cover. */
function introduce({ second }: Pair, { kind, text }: Reason): string {
  const reason = second.since > 0 && kind === 'noGain' ? `Since the switch, ${inSentence(text)}` : text
  const introduced = `Another run adds ${second.name}. ${reason}`
  return isRestored(second) && fitsBeat(introduced) ? introduced : reason
}

/** Gives the reason for a harm, and then its amount if the beat has room. */
function tellHarm(
  named: AnyLab,
  pair: Pair,
  summary: WithoutSummary,
  reason: Reason,
): Pick<Answer, 'text' | 'figures'> {
  const { second, withIt, withoutIt } = pair
  const { gains, prices } = named.play!.without
  const [full, brief] = [false, true].map((isBrief) =>
    tellLoss(reason.isPrice ? prices : gains, withIt, withoutIt, isBrief),
  )
  const losses = [!reason.isPrice && summary.kind === 'worse' && summary.charted, full, brief].flatMap(
    (each) => each || [],
  )
  // Without the mechanism's name, a sentence gives the figures of the user's run.
  const lost = [
    ...losses.map(({ key, text }) => ({ key, text: `With ${second.name}, ${text}.` })),
    ...losses.flatMap(({ key, text }) => (isRestored(second) ? [] : { key, text: `${capitalize(text)}.` })),
  ].find(({ text }) => fitsBeat(`${reason.text} ${text}`))
  const amount = lost?.text ?? (brief || reason.isPrice ? '' : 'That left no clear gain.')
  const why = introduce(pair, reason)
  const text = appendFitting(fitsBeat(`${why} ${amount}`.trim()) ? why : reason.text, amount)
  return { text, figures: [lost ?? brief].flatMap((each) => each?.key ?? []) }
}

/** Returns the lab's reason and its sentence on the mechanism's purpose. They apply only to its built-in main mechanism. */
function explainPair(named: AnyLab, comparison: LabComparison, period: ComparedPeriod, pair: Pair, gain: string) {
  const { from, isOver, scenario, to } = period
  const { lab, second, withIt, withoutIt } = pair
  const { other } = second
  const situation = readSituation(
    named,
    isRestored(second) ? second.scenario : scenario,
    Math.max(from, second.since),
    to,
  )
  const isBuiltIn = designOf(scenario.params) === ''
  const isMain = isBuiltIn && (other.kind === 'restored' || (other.kind === 'without' && !other.part))
  // A restored setting can serve another purpose.
  const isRelated = isBuiltIn && other.kind === 'settings' && !withoutIt.isOff && gain in named.play!.without.gains
  const summary = summarize(pair, isOver)
  // Fewer messages count as help, but are not the gain that the mechanism is for.
  const account: WithoutSummary = summary.kind === 'helps' && !summary.hasGain ? { ...summary, kind: 'same' } : summary
  return {
    purpose: ((isMain || isRelated) && comparison.purpose?.(situation.params)) || '',
    reason: isMain ? findReason(lab, comparison, situation, account, [withIt, withoutIt]) : undefined,
  }
}

/** Returns the runs to compare. A small gain counts only if other seeds have it too. */
function* findTellingPair(named: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<Pair> {
  const chosen = yield* choosePair(named, comparison, period)
  const small = ['same', 'costs'].includes(summarize(chosen, period.isOver).kind) && findSmallGain(chosen)
  return small && (yield* gainsOnOtherSeeds(named, small, period)) ? small : chosen
}

/** Replays an incident and its other run, and tells the gain or the reason why there is none. */
export function* findAnswer(named: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<Answer> {
  const pair = yield* findTellingPair(named, comparison, period)
  const { lab, second, withIt, withoutIt } = pair
  const summary = summarize(pair, period.isOver)
  const isLoss = summary.kind === 'worse' && summary.charted !== undefined
  const charted = summary.hasGain || isLoss ? summary.charted?.key : undefined
  const gain = charted ?? findChartedGain(lab, { ...summary, figures: [] }, withIt, withoutIt)
  const beat = { other: second.other, title: second.title, gain, figures: summary.figures }
  const { purpose, reason } = explainPair(named, comparison, period, pair, gain)
  if (reason?.kind === 'harm' && (reason.isPrice || !summary.hasGain)) {
    const harm = tellHarm(named, pair, summary, reason)
    return { ...beat, ...harm, kind: 'harm', gain: harm.figures[0] ?? gain }
  }
  // In a tie, one figure can improve at another's expense, as when slow reads fail instead.
  if (summary.hasGain && !(isLoss && reason))
    return { ...beat, kind: 'gain', text: appendFitting(summary.text, purpose) }
  const tell = (...sentences: Parameters<typeof appendFitting>): string =>
    adviseToPlayOn(named, period, appendFitting(...sentences))
  if (!reason)
    return { ...beat, kind: 'open', text: tell(isLoss ? summary.text : summary.lead, purpose || withIt.hint) }
  const figures = reason.figure ? [reason.figure] : []
  return { ...beat, kind: 'noGain', figures, text: tell(introduce(pair, reason), purpose) }
}
