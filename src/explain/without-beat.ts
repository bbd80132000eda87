import { capitalize, type Millis } from '../base/units.ts'
import type { LabComparison } from '../contract/comparison.ts'
import { labOf } from '../contract/derive.ts'
import { designOf } from '../contract/design/design-slot.ts'
import { findChartedGain, summarizeWithout, type WithoutSummary } from '../contract/display/without-text.ts'
import type { AnyLab } from '../contract/lab.ts'
import type { ParamValues } from '../contract/param.ts'
import { listChartedFigures, type RunOutcome, readOutcome, type Without } from '../contract/without.ts'
import { startRun } from '../experiment/condition.ts'
import { findReason, readSituation } from '../scenario/comparison.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { LAST_EVENT } from '../scenario/valid-values.ts'
import type { Position } from '../sim/model.ts'
import { fitsBeat } from './beats/action-beat.ts'
import { focusOn, redeclare, removeMechanism, restoreMechanism, restoreSetting, type SecondRun } from './second-run.ts'

/** Progress is reported after this many events. */
const SLICE = { events: 50_000 }
/** A missing gain was chance if this many other seeds all have one. Each costs two replays. */
const OTHER_SEEDS = 2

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

/** The last beat of a walkthrough. It stands at the instant whose totals it quotes. */
export interface WithoutBeat {
  /**
   * `gain`: the mechanism or the restored setting helped. `harm` and `noGain`: it did not, for a reason that the text
   * gives. `chance`: it helped only on other seeds. `open`: there is no gain, and no known reason.
   */
  readonly kind: 'gain' | 'harm' | 'noGain' | 'chance' | 'open'
  readonly position: Position
  readonly title: string
  readonly text: string
  /** The key of the figure to chart. */
  readonly gain: string
  readonly second: SecondRun
}

/** Two runs at the end of an incident, and the lab whose declaration weighs them. */
interface Pair {
  readonly lab: AnyLab
  readonly second: SecondRun
  readonly withIt: RunOutcome
  readonly withoutIt: RunOutcome
}

/** Yields the completed share of each replay, and 1 at its end. */
type Replays<Result> = Generator<number, Result>

function* replay(lab: AnyLab, scenario: Scenario, to: Millis, without: Without): Replays<RunOutcome> {
  const active = labOf(lab, scenario.params)
  const run = startRun(active, scenario)
  while (run.advance({ time: to, event: Infinity }, SLICE) === 'behind') yield run.now / (to + 1)
  if (run.now < to) throw new Error('One of the two runs stopped before the end of the incident.')
  yield 1
  return readOutcome(without, run as never, active.interceptions?.(run.world))
}

function summarize({ lab, second, withIt, withoutIt }: Pair, isOver: boolean): WithoutSummary {
  const period = second.isRestored ? 'In the replay' : isOver ? 'Overall' : 'So far'
  const [full, brief] = [false, true].map((isBrief) => summarizeWithout(lab, withIt, withoutIt, period, isBrief))
  const shortest = second.isRestored ? { ...brief!, text: brief!.lead } : brief!
  return [full!, brief!].find(({ text }) => fitsBeat(text)) ?? shortest
}

const hasGain = (pair: Pair): boolean => summarize(pair, true).hasGain

/** Chooses the second run: the mechanism or setting that the user took away, or else the mechanism that the incident tested. */
function* choosePair(named: AnyLab, { removables }: LabComparison, period: ComparedPeriod): Replays<Pair> {
  const { from, scenario, setting, to } = period
  const main = labOf(named, scenario.params)
  const situation = readSituation(named, scenario, from, to)
  const removable = designOf(scenario.params) === '' && removables?.find(({ applies }) => applies(situation))
  const lab = removable ? focusOn(main, removable) : main
  const without = lab.play!.without as Without
  const own = yield* replay(named, scenario, to, without)
  function* pairWith(second: SecondRun): Replays<Pair> {
    const other = yield* replay(named, second.scenario, to, without)
    const [withIt, withoutIt] = second.isRestored ? [other, own] : [own, other]
    return { lab, second, withIt: { ...withIt, name: second.name }, withoutIt }
  }
  if (own.isOff) return yield* pairWith(restoreMechanism(lab, scenario, to))
  const restored = setting && restoreSetting(lab, scenario, to, setting)
  if (restored) {
    const pair = yield* pairWith(restored)
    // A setting can also do harm that the mechanism is not meant to prevent.
    const wider = { ...pair, lab: redeclare(lab, { gains: { ...without.gains, ...without.effects } }) }
    const helped = [pair, wider].find(hasGain)
    if (helped) return helped
  }
  return yield* pairWith(removeMechanism(lab, scenario, from, to))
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

function* conclude(named: AnyLab, comparison: LabComparison, period: ComparedPeriod): Replays<WithoutBeat> {
  const { from, isOver, scenario, to } = period
  const pair = yield* choosePair(named, comparison, period)
  const { lab, second, withIt, withoutIt } = pair
  const summary = summarize(pair, isOver)
  const { gains } = named.play!.without
  const told = findChartedGain(lab, summary, withIt, withoutIt)
  const beat = {
    position: { time: to, event: LAST_EVENT },
    title: `${second.isRestored ? 'With' : 'Without'} ${second.name}`,
    gain: `without.${told}` in listChartedFigures(named.play!.without as Without) ? told : Object.keys(gains)[0]!,
    second,
  }
  if (summary.hasGain) return { ...beat, kind: 'gain', text: summary.text }
  if (summary.kind === 'off' || summary.kind === 'pending') return { ...beat, kind: 'open', text: summary.text }
  if (yield* gainsOnOtherSeeds(named, pair, period)) {
    const text = `This time, ${second.name} brought no clear gain. That was chance: replays with other random seeds show one.`
    return { ...beat, kind: 'chance', text }
  }
  const situation = readSituation(named, second.isRestored ? second.scenario : scenario, from, to)
  // The lab's reasons are about its main mechanism.
  const isMain = lab.play!.without.gains === gains
  const reason = isMain ? findReason(comparison, situation, summary, withIt, withoutIt) : undefined
  if (!reason) return { ...beat, kind: 'open', text: extend(summary.text, withIt.hint) }
  const amount = reason.kind === 'harm' && summary.price ? `${capitalize(summary.price)}.` : ''
  return { ...beat, kind: reason.kind, text: extend(reason.text, amount) }
}

/** Compares an incident with a second run, and yields the completed share. Throws if a run stops early. */
export function* findWithoutBeat(
  lab: AnyLab,
  comparison: LabComparison,
  period: ComparedPeriod,
): Generator<number, WithoutBeat> {
  const work = conclude(lab, comparison, period)
  // The number of replays is not known in advance, so each fills half of what remains.
  for (let remaining = 1; ; ) {
    const step = work.next()
    if (step.done) return step.value
    yield 1 - remaining * (1 - step.value / 2)
    if (step.value === 1) remaining /= 2
  }
}
