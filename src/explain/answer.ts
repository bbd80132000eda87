import { capitalize, type Millis } from '../base/units.ts'
import type { LabComparison } from '../contract/comparison.ts'
import { labOf } from '../contract/derive.ts'
import { designOf } from '../contract/design/design-slot.ts'
import { findChartedGain, summarizeWithout, tellLoss, type WithoutSummary } from '../contract/display/without-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { playSpeedOf } from '../contract/play.ts'
import { figuresOf, listChartedFigures, type RunOutcome, readOutcome, type Without } from '../contract/without.ts'
import { startRun } from '../experiment/condition.ts'
import { findReason, readSituation } from '../scenario/comparison.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { fitsBeat } from './beats/action-beat.ts'
import { focusOn, redeclare, removeMechanism, restoreMechanism, restoreSetting, type SecondRun } from './second-run.ts'

/** Progress is reported after this many events. */
const SLICE = { events: 50_000 }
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
  /** Other values of the settings that decided the incident, from its account. */
  readonly setting?: ParamValues | undefined
}

/** What one incident and its second run show. */
export interface Answer {
  /**
   * `gain`: the mechanism or the restored setting helped. `harm` and `noGain`: it did not, for a reason that the text
   * gives. `open`: there is no gain, and no known reason.
   */
  readonly kind: 'gain' | 'harm' | 'noGain' | 'open'
  readonly title: string
  readonly text: string
  /** The text's main sentence in ever shorter forms, which leave room for another. */
  readonly leads: readonly string[]
  /** The gain or harm as a clause without figures. Empty for the other kinds. */
  readonly effect: string
  /** The key of the figure to chart. */
  readonly gain: string
  readonly pair: Pair
}

/** Thrown if a run reaches one of the simulation's limits, or its design fails. */
export class StoppedRunError extends Error {}

interface Replayed extends RunOutcome {
  /** The number of events that the replay handled. */
  readonly events: number
}

/** Two runs at the end of an incident, and the lab whose declaration weighs them. */
interface Pair {
  readonly lab: AnyLab
  readonly second: SecondRun
  readonly withIt: RunOutcome
  readonly withoutIt: RunOutcome
  /** The number of events in both runs. */
  readonly events: number
}

/** Yields the completed share of each replay, and 1 at its end. */
export type Replays<Result> = Generator<number, Result>

function* replay(lab: AnyLab, scenario: Scenario, to: Millis, without: Without): Replays<Replayed> {
  const active = labOf(lab, scenario.params)
  const run = startRun(active, scenario)
  while (run.advance({ time: to, event: Infinity }, SLICE) === 'behind') yield run.now / (to + 1)
  if (run.now < to) throw new StoppedRunError('One of the two runs stopped before the end of the incident.')
  yield 1
  return { ...readOutcome(without, run as never, active.interceptions?.(run.world)), events: run.number }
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
    const value = read(run.world, run.params as never, run.now)
    before ??= value
    if (value !== before) return time - step
  }
  return to
}

function summarize({ lab, second, withIt, withoutIt }: Pair, isOver: boolean): WithoutSummary {
  const opening = second.isRestored ? 'Replayed' : isOver ? 'Overall,' : 'So far,'
  const tell = (other: RunOutcome, isBrief: boolean): WithoutSummary => {
    const summary = summarizeWithout(lab, withIt, other, opening, isBrief)
    // A restored setting has a long name, which leaves no room for a price.
    return second.isRestored ? { ...summary, text: summary.lead } : summary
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
  return redeclare(lab, { prices: Object.fromEntries(prices.filter(([, { isMomentary }]) => !isMomentary)) })
}

/** Chooses the second run: the mechanism or setting that the user took away, or else the mechanism that the incident tested. */
function* choosePair(named: AnyLab, { keepUntil, removables }: LabComparison, period: ComparedPeriod): Replays<Pair> {
  const { from, scenario, setting, to } = period
  const main = labOf(named, scenario.params)
  const situation = readSituation(named, scenario, from, to)
  const isBuiltIn = designOf(scenario.params) === ''
  const removable = isBuiltIn && removables?.find(({ applies }) => applies(situation))
  const focused = removable ? focusOn(main, removable) : main
  const lab = period.isOver ? omitMomentaryPrices(focused) : focused
  const without = lab.play!.without as Without
  const own = yield* replay(named, scenario, to, without)
  function* pairWith(second: SecondRun): Replays<Pair> {
    const other = yield* replay(named, second.scenario, to, without)
    const [withIt, withoutIt] = second.isRestored ? [other, own] : [own, other]
    return { lab, second, withIt: { ...withIt, name: second.name }, withoutIt, events: own.events + other.events }
  }
  const turnedOn = own.isOff && (yield* pairWith(restoreMechanism(lab, scenario, to)))
  if (turnedOn && hasGain(turnedOn)) return turnedOn
  const restored = setting && restoreSetting(lab, scenario, to, setting)
  if (restored) {
    const replayed = yield* pairWith(restored)
    // The runs differ in the setting, even if both lack the mechanism.
    const pair = { ...replayed, withIt: { ...replayed.withIt, isOff: false } }
    // A setting can also do harm that the mechanism is not meant to prevent.
    const charted = listChartedFigures(without)
    const effects = Object.entries(without.effects ?? {}).filter(([key]) => `without.${key}` in charted)
    const wider = { ...pair, lab: redeclare(lab, { gains: { ...without.gains, ...Object.fromEntries(effects) } }) }
    if (hasGain(pair)) return pair
    if (hasGain(wider) && (yield* gainsOnOtherSeeds(named, wider, period))) return wider
  }
  if (turnedOn) return turnedOn
  const interventions = isBuiltIn && keepUntil?.(situation)
  const firstAction = scenario.acts.find(({ at }) => from <= at && at <= to)?.at ?? 0
  const at = interventions ? yield* findFirstChange(main, period, interventions) : firstAction
  return yield* pairWith(removeMechanism(lab, scenario, at, to))
}

/** Returns the pair weighed by the first gain in which the mechanism is ahead, but by less than the margin for chance. */
function findSmallGain(pair: Pair): Pair | undefined {
  const { lab, withoutIt } = pair
  return Object.entries((lab.play!.without as Without).gains)
    .map(([key, { isNoisy: _, ...figure }]) => {
      const margin = Math.max(figure.margin ?? 1, SMALL_GAIN * withoutIt.figures[key]!)
      return { ...pair, lab: redeclare(lab, { gains: { [key]: { ...figure, margin } } }) }
    })
    .find(hasGain)
}

function* gainsOnOtherSeeds(named: AnyLab, pair: Pair, { scenario, to }: ComparedPeriod): Replays<boolean> {
  const { lab, second } = pair
  const [first, other] = second.isRestored ? [second.scenario, scenario] : [scenario, second.scenario]
  for (let step = 1; step <= OTHER_SEEDS; step += 1) {
    const seed = scenario.seed > Number.MAX_SAFE_INTEGER - OTHER_SEEDS ? step : scenario.seed + step
    const withIt = yield* replay(named, { ...first, seed }, to, lab.play!.without as Without)
    const withoutIt = yield* replay(named, { ...other, seed }, to, lab.play!.without as Without)
    if (!hasGain({ ...pair, withIt, withoutIt })) return false
  }
  return true
}

/** Joins a sentence and as many of the following ones as fit in a beat. */
const extend = (first: string, ...further: readonly string[]): string =>
  further.reduce((text, next) => (fitsBeat(`${text} ${next}`.trim()) ? `${text} ${next}`.trim() : text), first)

/** Keeps the start of an incident from being read as its verdict, if the beat has room. */
function adviseToPlayOn(lab: AnyLab, { from, isOver, scenario, to }: ComparedPeriod, text: string): string {
  const lastAction = Math.max(from, scenario.acts.findLast(({ at }) => at <= to)?.at ?? 0)
  if (isOver || to - lastAction >= EARLY * playSpeedOf(lab)) return text
  return [`${text} Play on to see more.`, `${text} Play on.`].find(fitsBeat) ?? text
}

/** Tells which way the mechanism moved a figure: "backpressure reduced the items lost". */
function tellDirection({ lab, second, withIt, withoutIt }: Pair, key: string): string {
  const { label } = figuresOf(lab.play!.without as Without)[key]!
  const verb = withIt.figures[key]! < withoutIt.figures[key]! ? 'reduced' : 'increased'
  return `${second.name} ${verb} the ${label.charAt(0).toLowerCase()}${label.slice(1)}`
}

/** Replays an incident and its second run, and tells the gain or the reason why there is none. */
export function* findAnswer(named: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<Answer> {
  const { from, isOver, scenario, to } = period
  const chosen = yield* choosePair(named, comparison, period)
  const small = ['same', 'costs'].includes(summarize(chosen, isOver).kind) && findSmallGain(chosen)
  const pair = small && (yield* gainsOnOtherSeeds(named, small, period)) ? small : chosen
  const { lab, second, withIt, withoutIt } = pair
  const summary = summarize(pair, isOver)
  const isCharted = summary.hasGain || summary.kind === 'worse'
  const beat = {
    title: `${second.isRestored ? 'With' : 'Without'} ${second.name}`,
    gain: (isCharted && summary.charted?.key) || findChartedGain(lab, { ...summary, figures: [] }, withIt, withoutIt),
    effect: '',
    pair,
  }
  const situation = readSituation(named, second.isRestored ? second.scenario : scenario, from, to)
  // The lab's explanations apply only to its built-in main mechanism. A restored setting can serve another purpose.
  const { gains, name, prices } = named.play!.without
  const isBuiltIn = designOf(scenario.params) === ''
  const isMain = isBuiltIn && second.name === name(situation.params as never)
  const servesPurpose = isMain || (isBuiltIn && second.isRestored && !withoutIt.isOff && beat.gain in gains)
  const purpose = (servesPurpose && comparison.purpose?.(situation.params)) || ''
  // Fewer messages count as help, but are not the gain that the mechanism is for.
  const account: WithoutSummary = summary.kind === 'helps' && !summary.hasGain ? { ...summary, kind: 'same' } : summary
  const reason = isMain ? findReason(lab, comparison, situation, account, [withIt, withoutIt]) : undefined
  const loss = summary.kind === 'worse' && summary.charted
  // A reason describes the run with the mechanism, which need not be the user's.
  const why = second.isRestored ? `The replay adds ${second.name}. ${reason?.text}` : (reason?.text ?? '')
  if (reason?.kind === 'harm' && (reason.isPrice || !summary.hasGain)) {
    const [full, brief] = [false, true].map((isBrief) =>
      tellLoss(reason.isPrice ? prices : gains, withIt, withoutIt, isBrief),
    )
    // The figures are those of the run with the mechanism. The title says so, and the sentence too if it has room.
    const title = `With ${second.name}`
    const losses = [!reason.isPrice && loss, full, brief].flatMap((each) => each || [])
    const lost = [
      ...losses.map(({ key, text }) => ({ key, text: `${title}, ${text}.` })),
      ...losses.map(({ key, text }) => ({ key, text: `${capitalize(text)}.` })),
    ].find(({ text }) => fitsBeat(`${reason.text} ${text}`))
    const amount = lost?.text ?? (brief ? '' : 'That left no clear gain.')
    const gain = (lost ?? brief)?.key ?? beat.gain
    const evidence = { ...situation, own: withIt.figures, other: withoutIt.figures }
    const effect =
      comparison.explainHarmBriefly?.(evidence) || (brief ? tellDirection(pair, gain) : `${second.name} did not help`)
    const told = extend(fitsBeat(`${why} ${amount}`) ? why : reason.text, amount)
    const leads = [why, reason.text, `${capitalize(effect)}.`]
    return { ...beat, kind: 'harm', title, gain, text: told, leads, effect }
  }
  // In a tie, one figure can improve at another's expense, as when slow reads fail instead.
  if (summary.hasGain && !(loss && reason?.kind === 'noGain')) {
    const effect = (isMain && comparison.benefits?.[beat.gain]) || tellDirection(pair, beat.gain)
    const { awaits: _, ...reached } = withoutIt
    const { lead } = summarizeWithout(lab, withIt, reached, 'Here,', true)
    const leads = [lead, `Here, ${summary.charted!.text}.`, `Here, ${second.name} helped.`]
    return { ...beat, kind: 'gain', text: extend(summary.text, purpose), leads, effect }
  }
  const noGain = `Here, ${second.name} brought no clear gain.`
  const tell = (...sentences: Parameters<typeof extend>): string => adviseToPlayOn(named, period, extend(...sentences))
  if (reason) return { ...beat, kind: 'noGain', text: tell(why, purpose), leads: [why, reason.text, noGain] }
  const leads = loss ? [`With ${second.name}, ${loss.text}.`, noGain] : [noGain]
  return { ...beat, kind: 'open', text: tell(loss ? summary.text : summary.lead, purpose || withIt.hint), leads }
}
