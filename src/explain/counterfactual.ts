import type { Blame, Cause } from '../contract/account.ts'
import { isCalm } from '../contract/caption.ts'
import type { Difference } from '../contract/display/differences.ts'
import type { ParamValues } from '../contract/param.ts'
import { listButtons } from '../scenario/play-faults.ts'
import { type ControlUses, groupByControl, listGestures } from './act-history.ts'
import {
  type Amounts,
  compare,
  type Effect,
  findRemovedShare,
  isHarm,
  listFigures,
  listMeasures,
  MAJORITY,
  type Measure,
  type NamedFigure,
  OCCURRENCES,
} from './effect.ts'
import { type Inspected, type Removal, type Replays, replayWithout } from './replays.ts'

/** Only this many of the most recently used controls, and of an account's causes, are tested. */
const MAX_CONTROLS = 5
const MAX_CAUSES = 3
/** Of the causes that weigh at least this part of the heaviest, the recorded order decides. */
const COMPARABLE = 0.75
/** A fix must save this share of the harm around the question, and this share of all harm so far. */
const MIN_SAVED = 0.25
const MIN_SAVED_SO_FAR = 0.05
/** A second cause must have added this share of the amount that is told, and harmless actions less. */
const MIN_ADDED = 0.25

/** What replays have confirmed about an effect. */
export interface Causes {
  /** Each is necessary or sufficient, and the largest comes first. */
  readonly controls: readonly ControlUses[]
  readonly cause?: Cause | undefined
  /** The key of the measure by which these were weighed. */
  readonly figure?: string | undefined
  /** How much worse the run has done so far than without the controls. */
  readonly harm?: Difference | undefined
  /** The latest gesture, if it helped or took back a cause: what it has saved so far, and then its price, if any. */
  readonly fix?: { readonly uses: ControlUses; readonly differences: readonly Difference[] } | undefined
  /** A further control with harm of its own, in this run or in a replay that has it alone. */
  readonly second?: { readonly uses: ControlUses; readonly harm: Difference; readonly isAlone: boolean } | undefined
  /** Set if the load is the only one of the controls. */
  readonly blamesLoad?: boolean
  /** All controls, if together they have done no clear harm. */
  readonly harmless?: readonly ControlUses[] | undefined
  /** Set if nothing is named, and some actions could not be tested. */
  readonly isTooFarBack?: boolean
}

/** The replays for one question, and what they test. */
interface Trial extends Inspected, Replays {
  readonly actual: Amounts
  /** Whether the caption is calm. */
  readonly isOver: boolean
  readonly controls: readonly ControlUses[]
  readonly suspects: readonly (Cause & Removal)[]
}

/** Keeps the items that pass a test, unless none does. */
const prefer = <Item>(items: readonly Item[], test: (item: Item) => boolean): readonly Item[] =>
  items.some(test) ? items.filter(test) : items

const allBut = (controls: readonly ControlUses[], kept?: ControlUses): Removal => ({
  acts: controls.filter((uses) => uses !== kept).flat(),
})

/** Says which of Play's controls an act used. Any other setting or button is `other`. */
function roleOf({ history, lab }: Inspected, [act = -1]: ControlUses): 'load' | 'dial' | 'fault' | 'end' | 'other' {
  const { do: button = '', set = {} } = history.acts[act] ?? {}
  if (lab.dials[0] in set) return 'load'
  if (lab.dials[1] in set) return 'dial'
  if (listButtons(lab).some(([fault]) => fault === button)) return 'fault'
  return listButtons(lab).some(([, end]) => end === button) ? 'end' : 'other'
}

const hasActed = ({ actual, without }: Trial, acts: ControlUses): boolean =>
  JSON.stringify(without({ acts })?.total) !== JSON.stringify(actual.total)

function isBlamed({ history, run }: Inspected, blame: Blame, act: number): boolean {
  if ('act' in blame) return blame.act === history.acts[act]?.do
  const set = run.acts[act]?.set as ParamValues | undefined
  return (set?.[blame.setting] ?? blame.harmless) !== blame.harmless
}

const blamesControl = (inspected: Inspected, cause: Cause, uses: ControlUses): boolean =>
  cause.blames.some((blame) => uses.some((act) => isBlamed(inspected, blame, act)))

const isRecorded = (trial: Trial) => (uses: ControlUses) =>
  trial.suspects.some((cause) => blamesControl(trial, cause, uses))

/** Adds what a replay must leave out to remove a cause. Returns undefined if the run has nothing that it blames. */
function toSuspect(inspected: Inspected, cause: Cause, applied: readonly number[]): (Cause & Removal) | undefined {
  const acts: number[] = []
  let held: ParamValues | undefined
  for (const blame of cause.blames) {
    const blamed = applied.filter((act) => isBlamed(inspected, blame, act))
    if ('act' in blame) acts.push(...blamed)
    else if (blamed.length > 0 || inspected.history.params[blame.setting] !== blame.harmless)
      held = { ...held, [blame.setting]: blame.harmless }
  }
  return held || acts.length > 0 ? { ...cause, acts, held } : undefined
}

/** Ranks the controls that are necessary for an effect or, if none is, those that each suffice. */
function weighControls(trial: Trial, measure: Measure): readonly ControlUses[] {
  const { actual, controls, without } = trial
  const undisturbed = without(allBut(controls))
  const removedBy = (acts: ControlUses): number => findRemovedShare(measure, actual, without({ acts }))
  if (trial.isOver && removedBy(controls.flat()) <= 0) return []
  const ranked = controls.toSorted((a, b) => removedBy(b) - removedBy(a))
  const necessary = ranked.filter((uses) => removedBy(uses) >= measure.needed)
  if (necessary.length > 0 || removedBy(controls.flat()) < measure.needed) return necessary
  const sufficient = ranked.filter((uses) => {
    const alone = without(allBut(controls, uses))
    return (
      findRemovedShare(measure, actual, alone) <= MAJORITY && findRemovedShare(measure, alone, undisturbed) >= MAJORITY
    )
  })
  // If either would suffice, one that changed no figure has not acted, and the recorded reasons decide between the rest.
  const active = prefer(sufficient, (uses) => hasActed(trial, uses))
  if (trial.isOver && trial.suspects.length === 0) return active.slice(0, 1)
  // Whichever acted last, a fault that has done most of the harm so far comes first. Load multiplies any harm.
  const soFar = { ...measure, periods: ['total'] } as const
  const faults = active.filter((uses) => roleOf(trial, uses) !== 'load')
  const larger = faults.filter((acts) => findRemovedShare(soFar, actual, without({ acts })) >= MAJORITY)
  return [...new Set([...larger, ...prefer(active, isRecorded(trial))])]
}

/** Lists the controls that brought about an event which is no part of normal operation, whatever then multiplied its harm. */
function findTriggers(trial: Trial): readonly ControlUses[] {
  const { actual, controls, without } = trial
  const lacksEvent = (removal: Removal, period: keyof Amounts): boolean => without(removal)?.[period][OCCURRENCES] === 0
  const neverHasEvent = (removal: Removal): boolean => lacksEvent(removal, 'total') && lacksEvent(removal, 'around')
  if (!actual.recent[OCCURRENCES] || !neverHasEvent(allBut(controls))) return []
  const necessary = controls.filter((acts) => lacksEvent({ acts }, 'total'))
  const causesMost = (uses: ControlUses): boolean =>
    (without(allBut(controls, uses))?.total[OCCURRENCES] ?? 0) >= MAJORITY * actual.total[OCCURRENCES]!
  if (necessary.length === 0 && trial.isOver) return controls.filter(isRecorded(trial)).filter(causesMost)
  const sufficient = necessary.filter((uses) => !neverHasEvent(allBut(controls, uses)))
  const joint = necessary.filter((acts) => neverHasEvent({ acts }))
  return sufficient.length > 0 ? sufficient : prefer(joint, isRecorded(trial))
}

/** Selects the first recorded cause that blames one of these controls, or else weighs about as much as any. */
function selectCause(trial: Trial, measure: Measure, controls: readonly ControlUses[]): Cause | undefined {
  const weigh = (removal: Removal): number => findRemovedShare(measure, trial.actual, trial.without(removal))
  const needed = Math.max(measure.needed, COMPARABLE * Math.max(...trial.suspects.map(weigh)))
  return trial.suspects.find((cause) => weigh(cause) >= needed || blamesControl(trial, cause, controls.flat()))
}

/** The first measure that has a cause decides. The event's triggers follow, unless the recorded reason is another. */
function findCauses(trial: Trial, measures: readonly Measure[]): Causes {
  const triggers = findTriggers(trial)
  for (const measure of measures) {
    const weighed = weighControls(trial, measure)
    if (weighed.length === 0 && !selectCause(trial, measure, [])) continue
    const isAboutEvent = triggers.length > 0 && (trial.isOver || measure.key === OCCURRENCES)
    const main = isAboutEvent ? triggers : weighed
    const cause = selectCause(trial, measure, [...main, ...triggers])
    const controls = [...new Set([...main, ...triggers.filter((uses) => !cause || blamesControl(trial, cause, uses))])]
    const acts = controls.flat()
    const hasAmount = measure.key !== OCCURRENCES && main.every((uses) => weighed.includes(uses))
    const other = hasAmount && Math.min(...acts) >= trial.firstAct && trial.without({ acts })
    const differences = other ? compare(listFigures(trial.lab), trial.actual.total, other.total) : []
    // What callers suffered says more than the internal figure that decided.
    const suffered = differences.find((each) => isHarm(each.figure) && !each.isBetter && !isHarm(measure.figure))
    const harm = suffered ?? differences.find(({ key }) => key === measure.key)
    const figure = isAboutEvent && !hasAmount ? OCCURRENCES : measure.key
    // A caption of trouble gives its own amount. Two controls need theirs, or both would seem to cause its event.
    return { controls, cause, figure, harm: cause && !trial.isOver && controls.length < 2 ? undefined : harm }
  }
  const cause = trial.suspects.find((each) => blamesControl(trial, each, triggers.flat()))
  return { controls: triggers, cause, figure: OCCURRENCES }
}

/** Returns what a gesture has saved so far and its price, if it clearly improves the first figure that it changes. */
function measureGain(figures: readonly NamedFigure[], { around, total }: Amounts, unfixed: Amounts): Difference[] {
  const saves = (share: number) => (each: Difference) => each.isBetter && each.gap >= share * each.other
  const changes = compare(figures, around, unfixed.around)
  // The longer period has ruled out chance, so a small start counts.
  const improved = changes
    .filter(saves(MIN_SAVED))
    .map(({ key, figure: { isNoisy: _, ...exact } }) => [key, exact] as const)
  const gains = compare(improved, total, unfixed.total).filter(saves(MIN_SAVED_SO_FAR))
  const harms = prefer(gains, ({ figure }) => isHarm(figure))
  const [gain] = prefer(harms, saves(MIN_SAVED))
  const prices = compare(figures, total, unfixed.total).filter(({ figure, isBetter }) => !isBetter && isHarm(figure))
  const [lead] = prefer(changes, ({ figure }) => isHarm(figure) || figure.isSymptom === true)
  return gain && lead?.isBetter ? [gain, ...prices.slice(0, 1)] : []
}

/** Tells the latest gesture apart from the causes, if it helped or ended one. A new fault is never a fix. */
function addFix(trial: Trial, found: Causes, uses: ControlUses): Causes {
  const { actual, controls, firstAct, isOver, lab, without } = trial
  const [first = -1] = uses
  const role = roleOf(trial, uses)
  const unfixed = without({ acts: uses })
  const earlier = found.controls.map((each) => each.filter((act) => act < first)).filter((each) => each.length > 0)
  const isCause = !isOver && earlier.length < found.controls.length
  if (!unfixed || first < firstAct || isCause || role === 'fault') return found
  // Saved messages or instances explain the present only if all is calm, and the gesture took back an earlier one.
  const countsAll = isOver && (controls.at(-1)?.[0] !== first || role === 'end')
  const figures = listFigures(lab).filter(([, figure]) => countsAll || isHarm(figure))
  const fix = { uses, differences: measureGain(figures, actual, unfixed) }
  const [gain] = fix.differences
  // Once all is calm, a fix explains the present. Until then, it must lessen the harm or a more important one.
  if (gain && isOver && !found.cause) return { controls: [], fix }
  const [leading] = figures.find(([key]) => key === gain?.key || key === found.figure) ?? []
  if (gain && (isOver || leading === gain.key)) return { ...found, controls: earlier, harm: undefined, fix }
  const { cause, harm } = found
  const addsNoHarm = harm && !cause && isHarm(harm.figure) && (unfixed.total[harm.key] ?? 0) >= harm.own
  const isTakenBack = addsNoHarm && found.controls.some((each) => each.indexOf(first) > 0)
  const hasEnded = isTakenBack || (earlier.length > 0 && role === 'end')
  return hasEnded ? { ...found, controls: earlier, fix: { uses, differences: [] } } : found
}

/**
 * Tests whether a control is necessary or sufficient for most of what the actions added to a harm. Load multiplies any
 * harm, so it must suffice, and a fault beside it counts however small its share.
 */
function weighSecondCause(trial: Trial, found: Causes, figure: NamedFigure, uses: ControlUses): Causes['second'] {
  const { actual, controls, isOver, without } = trial
  const role = roleOf(trial, uses)
  const isMasked = found.blamesLoad && role !== 'other'
  if (role === 'end' || !(isMasked || hasActed(trial, uses))) return undefined
  const findHarm = (period: keyof Amounts, run?: Amounts, other?: Amounts): Difference | undefined =>
    run && other && compare([figure], run[period], other[period]).find(({ isBetter }) => !isBetter)
  const findAdded = (run?: Amounts, other?: Amounts) => findHarm(isOver ? 'total' : 'around', run, other)?.gap ?? NaN
  const undisturbed = without(allBut(controls))
  for (const isAlone of role === 'load' ? [true] : [false, true]) {
    const runs = isAlone ? [without(allBut(controls, uses)), undisturbed] : [actual, without({ acts: uses })]
    const harm = findHarm('total', ...runs)
    const share = findAdded(...runs) / findAdded(actual, undisturbed)
    // A replay with far more harm than this run does not explain it.
    const explainsRun = (share > MAJORITY || (isAlone && isMasked)) && share <= 1 / MAJORITY
    if (harm && explainsRun && harm.gap >= MIN_ADDED * harm.own) return { uses, harm, isAlone }
  }
  return undefined
}

/** Finds the unnamed control with the most important harm. If a calm caption has no other cause, a small harm counts. */
function findSecondCause(trial: Trial, found: Causes, measures: readonly Measure[]): Causes['second'] {
  const unnamed = trial.controls.filter((uses) => !found.controls.includes(uses)).reverse()
  const leniency = trial.isOver && found.controls.length === 0 ? { margin: 1 } : {}
  return measures
    .filter(({ figure, key }) => key !== OCCURRENCES && isHarm(figure))
    .flatMap(({ figure, key }) =>
      unnamed.map((uses) => weighSecondCause(trial, found, [key, { ...figure, ...leniency }], uses)),
    )
    .find((second) => second !== undefined)
}

/** Harm within a figure's margin names no cause, but if much of it came with the actions, it does not clear them either. */
function isHarmless({ actual, controls, isOver, lab, without }: Trial, measures: readonly Measure[]): boolean {
  const undisturbed = without(allBut(controls))
  if (!isOver || !lab.play || !undisturbed || controls.length === 0) return false
  const isInDoubt = ({ figure, key }: Measure): boolean =>
    isHarm(figure) && (undisturbed.total[key] ?? 0) < (1 - MIN_ADDED) * (actual.total[key] ?? 0)
  const isWorse = (each: Measure): boolean => !each.figure.isInternal && findRemovedShare(each, actual, undisturbed) > 0
  return !measures.some(isInDoubt) && !measures.some(isWorse)
}

/** Tests the user's actions and an account's causes, by replaying the run without each. */
export function* testCauses(
  inspected: Inspected,
  effect: Effect,
  candidates: readonly Cause[],
): Generator<number, Causes> {
  const { history, lab } = inspected
  const all = groupByControl(history, effect.position.event)
  const controls = all.slice(-MAX_CONTROLS)
  const suspects = candidates.flatMap((cause) => toSuspect(inspected, cause, all.flat()) ?? []).slice(0, MAX_CAUSES)
  const untested = candidates.find(({ blames }) => blames.length === 0)
  if (controls.length + suspects.length === 0) return { controls, cause: untested }
  const latest = (effect.caption && listGestures(lab, history.acts.slice(0, all.flat().length)).at(-1)) ?? []
  const removals = [[], ...controls].flatMap((acts) => [{ acts }, allBut(controls, acts)])
  const replays = yield* replayWithout(inspected, effect, [...removals, { acts: latest }, ...suspects])
  const actual = replays.without({ acts: [] })
  if (!actual) return { controls: [], cause: untested }

  const isOver = effect.caption !== undefined && isCalm(effect.caption)
  const trial = { ...inspected, ...replays, actual, controls, suspects, isOver }
  const measures = listMeasures(lab, effect, actual)
  const tested = findCauses(trial, measures)
  const blamesLoad = tested.controls.length === 1 && roleOf(trial, tested.controls.flat()) === 'load'
  const found = addFix(trial, { ...tested, blamesLoad, cause: tested.cause ?? untested }, latest)
  const namesNothing = !found.cause && !found.fix && found.controls.length === 0
  if (all.length > controls.length || replays.firstAct > 0) return { ...found, isTooFarBack: namesNothing }
  if (namesNothing && isHarmless(trial, measures)) return { ...found, harmless: controls }
  return found.fix ? found : { ...found, second: findSecondCause(trial, found, measures) }
}
