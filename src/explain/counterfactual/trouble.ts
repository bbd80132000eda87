// Answers “what causes this trouble?”, for a caption that reports harm and for a single event.
import type { ControlUses } from '../act-history.ts'
import { isHarm, listWeighedFigures, MAJORITY, type Measure, OCCURRENCES } from '../effect.ts'
import { type Causes, type Culprits, namesNothing, type SecondCause } from './causes.ts'
import { endsCulprit, findUnfixed, listEarlier, measureGain, preferUnnamedCause, raisesLoad, withFix } from './fix.ts'
import { allBut, blamesControl, hasActed, isRecorded, isStillOn, roleOf, type Trial } from './trial.ts'
import {
  blame,
  blameTriggers,
  breakTie,
  findDeciding,
  findSecondCause,
  findTriggers,
  hasUnusualEvent,
  isHarmless,
  listNecessary,
  listSufficient,
  MIN_ADDED,
  relaxMargins,
} from './weighing.ts'

function weighControls(trial: Trial, measure: Measure): readonly ControlUses[] {
  const necessary = listNecessary(trial, measure)
  return necessary.length > 0 ? necessary : breakTie(trial, measure, listSufficient(trial, measure))
}

/**
 * An earlier fault can have caused the same kind of event, and more harm. Lists the later ones that this occurrence
 * needs, or that suffice for it and are the lab's first recorded cause.
 */
function findRepeatTriggers(trial: Trial, weighed: readonly ControlUses[]): readonly ControlUses[] {
  if (weighed.length === 0 || !hasUnusualEvent(trial)) return []
  const later = trial.controls.filter(([first = -1]) => first > Math.max(...weighed.flat()))
  const suffices = (uses: ControlUses): boolean =>
    blamesControl(trial, trial.suspects[0]!, uses) && Boolean(trial.without(allBut(trial, uses))?.recent[OCCURRENCES])
  return later
    .filter(isRecorded(trial))
    .filter((acts) => trial.without({ acts })?.recent[OCCURRENCES] === 0 || (suffices(acts) && hasActed(trial, acts)))
}

/**
 * Lists the settings that are still changed and have caused most occurrences of an unusual event: a recorded fault, or
 * any setting if what did the harm has added no occurrence.
 */
function findLastingTriggers(trial: Trial, weighed: readonly ControlUses[]): readonly ControlUses[] {
  const { actual, controls, without } = trial
  if (!hasUnusualEvent(trial)) return []
  const shareWithout = (acts: ControlUses): number =>
    (without({ acts })?.total[OCCURRENCES] ?? NaN) / actual.total[OCCURRENCES]!
  const isUnexplained = weighed.every((uses) => shareWithout(uses) >= 1)
  return controls
    .filter((uses) => isStillOn(trial, uses) && shareWithout(uses) < MAJORITY)
    .filter((uses) => isUnexplained || (roleOf(trial, uses) === 'dial' && isRecorded(trial)(uses)))
}

/** What did the harm comes before what triggered the event. */
function findCulprits(trial: Trial, measures: readonly Measure[]): Culprits {
  const triggers = findTriggers(trial)
  const deciding = findDeciding(trial, measures, weighControls)
  if (!deciding) return blameTriggers(trial, triggers)
  const isAboutEvent = triggers.length > 0 && deciding.measure.key === OCCURRENCES
  const further =
    triggers.length > 0
      ? triggers
      : [...findRepeatTriggers(trial, deciding.weighed), ...findLastingTriggers(trial, deciding.weighed)]
  const found = blame(trial, deciding, isAboutEvent ? triggers : deciding.weighed, further)
  // The caption gives its own amount. A single cause repeats it only if it and another each have a clear share.
  const { cause, controls, harm } = found
  const isShared = harm?.contributor && harm.gap >= MIN_ADDED * harm.own
  return cause && controls.length < 2 && !isShared ? { ...found, harm: undefined } : found
}

/** A fault that was lowered and has then been raised again can be what causes the present trouble. */
function hasRebounded({ history, lab, latest }: Trial): boolean {
  const values = latest.map((act) => Number(history.acts[act]!.set?.[lab.dials[1]]))
  return values.at(-1)! > Math.min(...values)
}

/** While the trouble lasts, a fix must lessen the harm that is explained, or a more important one. */
function findFix(trial: Trial, found: Culprits): Causes | undefined {
  const unfixed = findUnfixed(trial)
  const isCulprit = listEarlier(trial, found).length < found.controls.length
  // More load can only move harm between figures, as when an open breaker rejects calls that would have failed.
  if (!unfixed || isCulprit || raisesLoad(trial) || hasRebounded(trial)) return undefined
  const harms = listWeighedFigures(trial.lab).filter(([, figure]) => isHarm(figure))
  const differences = measureGain(trial, harms, unfixed)
  const [gain] = differences
  const [leading] = harms.find(([key]) => key === gain?.key || key === found.figure) ?? []
  if (gain && leading === gain.key) return withFix(trial, found, differences)
  return endsCulprit(trial, found, unfixed) ? withFix(trial, found, []) : undefined
}

/** Harm from before the present trouble is told only for a fault that is still on, or for a setting of the mechanism. */
function findEarlierHarm(trial: Trial, found: Culprits, measures: readonly Measure[]): SecondCause | undefined {
  const candidates = trial.controls.filter((uses) => {
    const role = roleOf(trial, uses)
    return role === 'other' || (role !== 'load' && isStillOn(trial, uses))
  })
  return findSecondCause(trial, found, relaxMargins(measures, found), 'total', candidates)
}

/** One press can cause so many events that no replay reaches back to it. The others must not then seem the only causes. */
function hasUntestedPress(trial: Trial, { controls }: Culprits): boolean {
  const [press = Infinity] = trial.latest
  return press < trial.firstAct && roleOf(trial, trial.latest) === 'fault' && !controls.flat().includes(press)
}

export function explainTrouble(trial: Trial, measures: readonly Measure[]): Causes {
  const tested = findCulprits(trial, measures)
  const found = { ...tested, cause: tested.cause ?? trial.untested }
  const fixed = findFix(trial, found)
  if (fixed) return preferUnnamedCause(trial, found, measures, fixed)
  if (!trial.isComplete)
    return { ...found, kind: namesNothing(found) || hasUntestedPress(trial, found) ? 'tooFarBack' : 'plain' }
  const second = findSecondCause(trial, found, measures, 'around') ?? findEarlierHarm(trial, found, measures)
  if (second) return { ...found, ...second }
  // A question about a single event has no figures that could clear an action.
  const isCleared =
    namesNothing(found) && measures.some(({ key }) => key !== OCCURRENCES) && isHarmless(trial, measures)
  return isCleared ? { ...found, kind: 'harmless', cleared: trial.controls } : { ...found, kind: 'plain' }
}
