// The measurements that both of Why's questions make on a trial.
import type { Cause } from '../../contract/account.ts'
import type { Difference } from '../../contract/display/differences.ts'
import type { ControlUses } from '../act-history.ts'
import {
  type Amounts,
  compare,
  findRemovedShare,
  isHarm,
  listWeighedFigures,
  MAJORITY,
  type Measure,
  type NamedFigure,
  OCCURRENCES,
  prefer,
} from '../effect.ts'
import type { Removal } from '../replays.ts'
import { type Culprits, type Harm, NO_CULPRITS, type SecondCause } from './causes.ts'
import { COMPARABLE, measureShare, withContributor } from './shares.ts'
import { allBut, blamesControl, hasActed, isRecorded, listTakenBack, roleOf, type Trial } from './trial.ts'

/** A second cause must have added this share of the amount that is told, and harmless actions less. */
export const MIN_ADDED = 0.25
/** A control that has added at most this share of what another has is not blamed for the amount. */
const NEGLIGIBLE = 0.05

/** The controls that explain one measure. */
export interface Weighing {
  readonly measure: Measure
  readonly weighed: readonly ControlUses[]
}

/** Returns the share of an effect that a removal takes away. */
export const weigh = ({ actual, without }: Trial, measure: Measure, removal: Removal): number =>
  findRemovedShare(measure, actual, without(removal))

/** A replay without a fault's end has an endless fault, which can hide anything. Only a recorded cause can blame the end. */
const listBlamable = (trial: Trial): readonly ControlUses[] =>
  trial.controls.filter(
    (uses) => roleOf(trial, uses) !== 'end' || listTakenBack(trial, uses).length === 0 || isRecorded(trial)(uses),
  )

const rankControls = (trial: Trial, measure: Measure): readonly ControlUses[] =>
  listBlamable(trial).toSorted((a, b) => weigh(trial, measure, { acts: b }) - weigh(trial, measure, { acts: a }))

/** Lists the controls without which most of an effect goes, the heaviest first. */
export const listNecessary = (trial: Trial, measure: Measure): readonly ControlUses[] =>
  rankControls(trial, measure).filter((acts) => weigh(trial, measure, { acts }) >= measure.needed)

/** Lists the controls that each bring about most of an effect alone. Those that have changed a figure are preferred. */
export function listSufficient(trial: Trial, measure: Measure): readonly ControlUses[] {
  const { without } = trial
  if (weigh(trial, measure, allBut(trial)) < measure.needed) return []
  const sufficient = rankControls(trial, measure).filter((uses) => {
    const others = allBut(trial, uses)
    const keepsEffect = weigh(trial, measure, others) <= MAJORITY
    return keepsEffect && findRemovedShare(measure, without(others), without(allBut(trial))) >= MAJORITY
  })
  return prefer(sufficient, (uses) => hasActed(trial, uses))
}

/**
 * Chooses between controls that each suffice: first a fault that has done most of the harm so far, and then those that
 * the recorded reasons blame. Load multiplies any harm, so its share of the total proves nothing.
 */
export function breakTie(trial: Trial, measure: Measure, sufficient: readonly ControlUses[]): readonly ControlUses[] {
  const faults = sufficient.filter((uses) => roleOf(trial, uses) !== 'load')
  const larger = faults.filter((acts) => weigh(trial, { ...measure, periods: ['total'] }, { acts }) >= MAJORITY)
  return [...new Set([...larger, ...prefer(sufficient, isRecorded(trial))])]
}

const lacksEventSoFar = ({ without }: Trial, removal: Removal): boolean => without(removal)?.total[OCCURRENCES] === 0

const neverHasEvent = (trial: Trial, removal: Removal): boolean =>
  lacksEventSoFar(trial, removal) && trial.without(removal)?.around[OCCURRENCES] === 0

/** Whether the effect has an event that does not occur without the actions. */
export const hasUnusualEvent = (trial: Trial): boolean =>
  Boolean(trial.actual.recent[OCCURRENCES]) && neverHasEvent(trial, allBut(trial))

/** Lists the controls without which the effect's event has not occurred at all. */
export const listNecessaryForEvent = (trial: Trial): readonly ControlUses[] =>
  listBlamable(trial).filter((acts) => lacksEventSoFar(trial, { acts }))

/** Lists the controls that brought about an unusual event, whatever then multiplied its harm. */
export function findTriggers(trial: Trial): readonly ControlUses[] {
  if (!hasUnusualEvent(trial)) return []
  const necessary = listNecessaryForEvent(trial)
  const sufficient = necessary.filter((uses) => !neverHasEvent(trial, allBut(trial, uses)))
  const joint = necessary.filter((acts) => neverHasEvent(trial, { acts }))
  return sufficient.length > 0 ? sufficient : prefer(joint, isRecorded(trial))
}

/** Whether the run would have had both more of an effect and more of its event without a recorded cause. */
const isRefuted = ({ actual, without }: Trial, measure: Measure, cause: Removal): boolean =>
  !measure.figure.isBenefit &&
  [measure.key, OCCURRENCES].every((key) => (without(cause)?.total[key] ?? NaN) > actual.total[key]!)

/** Selects the first recorded cause that blames one of these controls, or else weighs about as much as any. */
function selectCause(trial: Trial, measure: Measure, controls: readonly ControlUses[]): Cause | undefined {
  const weights = trial.suspects.map((cause) => weigh(trial, measure, cause))
  const needed = Math.max(measure.needed, COMPARABLE * Math.max(...weights))
  const fitting = trial.suspects.filter(
    (cause, at) => weights[at]! >= needed || blamesControl(trial, cause, controls.flat()),
  )
  return prefer(fitting, (cause) => !isRefuted(trial, measure, cause))[0]
}

/** Returns the first measure that a control or a recorded cause explains. */
export function findDeciding(
  trial: Trial,
  measures: readonly Measure[],
  weighControls: (trial: Trial, measure: Measure) => readonly ControlUses[],
): Weighing | undefined {
  return measures
    .map((measure) => ({ measure, weighed: weighControls(trial, measure) }))
    .find(({ measure, weighed }) => weighed.length > 0 || selectCause(trial, measure, []))
}

/** Of a control's episodes, returns the only one that weighs about as much as all of them, or else the whole control. */
function narrowToEpisode(trial: Trial, measure: Measure, uses: ControlUses): Removal {
  const needed = Math.max(measure.needed, COMPARABLE * weigh(trial, measure, { acts: uses }))
  const replayed = trial.repeats.filter(({ acts: [first = -1] }) => uses.includes(first) && first >= trial.firstAct)
  const heavy = replayed.filter((each) => weigh(trial, measure, each) >= needed)
  return heavy.length === 1 ? heavy[0]! : { acts: uses }
}

/** Compares the run so far with a replay. What callers suffered says more than an internal figure that decided. */
function measureHarm(trial: Trial, measure: Measure, removal: Removal): Harm | undefined {
  const other = trial.without(removal)
  if (measure.key === OCCURRENCES || !other || Math.min(...removal.acts) < trial.firstAct) return undefined
  const worse = compare(listWeighedFigures(trial.lab), trial.actual.total, other.total).filter(
    ({ isBetter }) => !isBetter,
  )
  // Weighing has ruled out chance for the deciding figure, so a large share of it counts within its margin too.
  const { isNoisy: _, ...exact } = { ...measure.figure, margin: 1 }
  const slight = compare([[measure.key, exact]], trial.actual.total, other.total).filter(
    ({ gap, isBetter, own }) => !isBetter && gap >= MIN_ADDED * own,
  )
  const deciding = [...worse, ...slight].filter(({ key }) => key === measure.key)
  const harm = [...deciding, ...worse].find(({ figure }) => isHarm(figure)) ?? deciding[0]
  return harm && withContributor(trial, harm, removal.acts)
}

/** Lists the controls that have added next to nothing to a harm. If none has, those that each suffice share it. */
function listBystanders(
  trial: Trial,
  { measure, weighed }: Weighing,
  controls: readonly ControlUses[],
): readonly ControlUses[] {
  // Weighing has ruled out chance for its controls, so any amount counts.
  const { isNoisy: _, ...exact } = measure.figure
  const shares = controls.map((acts) =>
    measureShare(trial, weighed.includes(acts) ? { ...measure, figure: exact } : measure, { acts }),
  )
  const adding = controls.filter((_, at) => shares[at]! > NEGLIGIBLE * Math.max(...shares))
  const responsible = adding.length > 0 ? adding : weighed
  return responsible.length > 0 ? controls.filter((uses) => !responsible.includes(uses)) : []
}

/** Measures the harm of some controls by the replay that lacks just those which added to it, and ranks them by it. */
function apportion(
  trial: Trial,
  { measure, weighed }: Weighing,
  controls: readonly ControlUses[],
): Pick<Culprits, 'bystanders' | 'controls' | 'harm'> {
  if (controls.length === 1) {
    const episode = narrowToEpisode(trial, measure, controls.flat())
    return { controls: [episode.acts], harm: measureHarm(trial, measure, episode) }
  }
  const [lead] = [controls.flat(), ...controls].flatMap((acts) => measureHarm(trial, measure, { acts }) ?? [])
  if (!lead) return { controls, harm: undefined }
  const told = { ...measure, key: lead.key, figure: lead.figure }
  const bystanders = listBystanders(trial, { measure: told, weighed }, controls)
  const harm = measureHarm(trial, told, { acts: controls.filter((uses) => !bystanders.includes(uses)).flat() })
  const shareOf = (acts: ControlUses): number => measureShare(trial, told, { acts })
  const ranked = controls.toSorted((a, b) => shareOf(b) - shareOf(a))
  return { controls: ranked, harm: harm?.key === told.key ? harm : undefined, bystanders }
}

const isOnlyLoad = (trial: Trial, controls: readonly ControlUses[]): boolean =>
  controls.length === 1 && roleOf(trial, controls.flat()) === 'load'

/** Names an event's triggers, if no measure has an explanation. */
export function blameTriggers(trial: Trial, controls: readonly ControlUses[]): Culprits {
  const cause = trial.suspects.find((each) => blamesControl(trial, each, controls.flat()))
  return { ...NO_CULPRITS, controls, cause, figure: OCCURRENCES, blamesLoad: isOnlyLoad(trial, controls) }
}

/** Names the main controls and the recorded cause. The event's triggers follow, unless that cause blames another fault. */
export function blame(
  trial: Trial,
  { measure, weighed }: Weighing,
  main: readonly ControlUses[],
  triggers: readonly ControlUses[],
): Culprits {
  const weightiest = selectCause(trial, measure, [...main, ...triggers])
  // What did the harm must not pass for the cause of an event that needed a later fault.
  const needed = triggers.filter(
    (uses) =>
      uses[0]! > Math.max(...main.flat()) && roleOf(trial, uses) === 'fault' && neverHasEvent(trial, { acts: uses }),
  )
  const cause = main.length > 0 && needed.length > 0 ? blameTriggers(trial, needed).cause : weightiest
  const fitsCause = (uses: ControlUses): boolean =>
    !cause || blamesControl(trial, cause, uses) || (main.length > 0 && ['load', 'other'].includes(roleOf(trial, uses)))
  const controls = [...new Set([...main, ...triggers.filter(fitsCause)])]
  const named = { controls, cause, blamesLoad: isOnlyLoad(trial, controls) }
  if (!main.every((uses) => weighed.includes(uses))) return { ...named, figure: OCCURRENCES, harm: undefined }
  return { ...named, figure: measure.key, ...apportion(trial, { measure, weighed }, controls) }
}

/**
 * Tests whether a control is necessary or sufficient for most of what the actions added to a harm in a period. Load
 * multiplies any harm, so it must suffice, and a control beside it counts however small its share.
 */
function weighSecondCause(
  trial: Trial,
  { blamesLoad }: Culprits,
  figure: NamedFigure,
  period: keyof Amounts,
  uses: ControlUses,
): SecondCause | undefined {
  const { actual, without } = trial
  const role = roleOf(trial, uses)
  const isMaskedFault = blamesLoad && role !== 'other'
  if (role === 'end' || !(isMaskedFault || hasActed(trial, uses))) return undefined
  const findHarm = (during: keyof Amounts, run?: Amounts, other?: Amounts): Difference | undefined =>
    run && other && compare([figure], run[during], other[during]).find(({ isBetter }) => !isBetter)
  const findAdded = (run?: Amounts, other?: Amounts) => findHarm(period, run, other)?.gap ?? NaN
  const undisturbed = without(allBut(trial))
  for (const isAlone of role === 'load' ? [true] : [false, true]) {
    const runs = isAlone ? [without(allBut(trial, uses)), undisturbed] : [actual, without({ acts: uses })]
    const harm = findHarm('total', ...runs)
    const share = findAdded(...runs) / findAdded(actual, undisturbed)
    // A replay with far more harm than this run does not explain it.
    const explainsRun = (share > MAJORITY || (isAlone && blamesLoad)) && share <= 1 / MAJORITY
    if (!harm || !explainsRun || harm.gap < MIN_ADDED * harm.own) continue
    const added = isAlone ? harm : withContributor(trial, harm, uses)
    if (added) return { kind: 'second', uses, added, isAlone: isAlone && allBut(trial, uses).acts.length > 0 }
  }
  return undefined
}

/** Harm within a figure's margin names no cause, but if much of it came with the actions, it does not clear them either. */
export function isHarmless(trial: Trial, measures: readonly Measure[]): boolean {
  const { actual, controls, lab, without } = trial
  const undisturbed = without(allBut(trial))
  if (!lab.play || !undisturbed || controls.length === 0) return false
  const isInDoubt = ({ figure, key }: Measure): boolean =>
    isHarm(figure) && (undisturbed.total[key] ?? 0) < (1 - MIN_ADDED) * (actual.total[key] ?? 0)
  const isWorse = (each: Measure): boolean => !each.figure.isInternal && weigh(trial, each, allBut(trial)) > 0
  return !measures.some(isInDoubt) && !measures.some(isWorse)
}

/** If no action is named yet, even harm within a figure's margin is worth telling. */
export const relaxMargins = (measures: readonly Measure[], { controls }: Culprits): readonly Measure[] =>
  controls.length > 0 ? measures : measures.map((each) => ({ ...each, figure: { ...each.figure, margin: 1 } }))

/** Finds the unnamed candidate with the most important harm in a period. */
export function findSecondCause(
  trial: Trial,
  found: Culprits,
  measures: readonly Measure[],
  period: keyof Amounts,
  candidates = trial.controls,
): SecondCause | undefined {
  const named = new Set(found.controls.flat())
  const unnamed = candidates.filter((uses) => !uses.some((act) => named.has(act))).reverse()
  return measures
    .filter(({ figure, key }) => key !== OCCURRENCES && isHarm(figure))
    .flatMap(({ figure, key }) => unnamed.map((uses) => weighSecondCause(trial, found, [key, figure], period, uses)))
    .find((second) => second !== undefined)
}
