// Answers “what happened before this calm?”. Any harm is over, so it weighs the totals of the whole run.
import type { ControlUses } from '../act-history.ts'
import { isHarm, listFigures, MAJORITY, type Measure, OCCURRENCES } from '../effect.ts'
import { type Causes, type Culprits, NO_CULPRITS, namesNothing } from './causes.ts'
import { endsCulprit, findUnfixed, measureGain, withFix } from './fix.ts'
import { allBut, isRecorded, roleOf, type Trial } from './trial.ts'
import {
  blame,
  blameTriggers,
  breakTie,
  findDeciding,
  findSecondCause,
  findTriggers,
  hasUnusualEvent,
  lacksEventSoFar,
  listNecessary,
  listSufficient,
  MIN_ADDED,
  weigh,
} from './weighing.ts'

function weighControls(trial: Trial, measure: Measure): readonly ControlUses[] {
  // A run that did no worse than one without actions has nothing to blame on them.
  if (weigh(trial, measure, allBut(trial.controls)) <= 0) return []
  const necessary = listNecessary(trial, measure)
  if (necessary.length > 0) return necessary
  const sufficient = listSufficient(trial, measure)
  return trial.suspects.length > 0 ? breakTie(trial, measure, sufficient) : sufficient.slice(0, 1)
}

/** If no control is necessary for an unusual event, its triggers are the recorded ones that cause most occurrences alone. */
function findPastTriggers(trial: Trial): readonly ControlUses[] {
  const { actual, controls, without } = trial
  if (!hasUnusualEvent(trial) || controls.some((acts) => lacksEventSoFar(trial, { acts }))) return findTriggers(trial)
  const causesMost = (uses: ControlUses): boolean =>
    (without(allBut(controls, uses))?.total[OCCURRENCES] ?? 0) >= MAJORITY * actual.total[OCCURRENCES]!
  return controls.filter(isRecorded(trial)).filter(causesMost)
}

/** What triggered the caption's event comes before harm that is over. */
function findCulprits(trial: Trial, measures: readonly Measure[]): Culprits {
  const triggers = findPastTriggers(trial)
  const deciding = findDeciding(trial, measures, weighControls)
  if (!deciding) return blameTriggers(trial, triggers)
  return blame(trial, deciding, triggers.length > 0 ? triggers : deciding.weighed, triggers)
}

/** A fix explains the calm by itself, unless the caption has a recorded cause too. */
function findFix(trial: Trial, found: Culprits): Causes | undefined {
  const { actual, controls, lab, latest } = trial
  const unfixed = findUnfixed(trial)
  if (!unfixed) return undefined
  // Many changes save messages or instances. That counts as a fix only if the change takes back an earlier one.
  const takesBack = controls.at(-1)?.[0] !== latest[0] || roleOf(trial, latest) === 'end'
  const figures = listFigures(lab).filter(([, figure]) => takesBack || isHarm(figure))
  const differences = measureGain(figures, actual, unfixed)
  const [gain] = differences
  // Such a saving must not take the place of what callers suffered.
  const hidesHarm = gain && !isHarm(gain.figure) && !gain.figure.isSymptom && found.harm && isHarm(found.harm.figure)
  if (gain && !hidesHarm) return withFix(trial, found.cause ? found : NO_CULPRITS, differences)
  return endsCulprit(trial, found, unfixed) ? withFix(trial, found, []) : undefined
}

/** Harm within a figure's margin names no cause, but if much of it came with the actions, it does not clear them either. */
function isHarmless(trial: Trial, measures: readonly Measure[]): boolean {
  const { actual, controls, lab, without } = trial
  const undisturbed = without(allBut(controls))
  if (!lab.play || !undisturbed || controls.length === 0) return false
  const isInDoubt = ({ figure, key }: Measure): boolean =>
    isHarm(figure) && (undisturbed.total[key] ?? 0) < (1 - MIN_ADDED) * (actual.total[key] ?? 0)
  const isWorse = (each: Measure): boolean => !each.figure.isInternal && weigh(trial, each, allBut(controls)) > 0
  return !measures.some(isInDoubt) && !measures.some(isWorse)
}

export function explainCalm(trial: Trial, measures: readonly Measure[]): Causes {
  const tested = findCulprits(trial, measures)
  const found = { ...tested, cause: tested.cause ?? trial.untested }
  const fixed = findFix(trial, found)
  if (fixed) return fixed
  if (!trial.isComplete) return { ...found, kind: namesNothing(found) ? 'tooFarBack' : 'plain' }
  if (namesNothing(found) && isHarmless(trial, measures)) return { ...found, kind: 'harmless', cleared: trial.controls }
  // If no action is named yet, even harm within a figure's margin is worth telling.
  const lenient = measures.map((each) => ({ ...each, figure: { ...each.figure, margin: 1 } }))
  const second = findSecondCause(trial, found, found.controls.length > 0 ? measures : lenient, 'total')
  return { ...found, ...(second ?? { kind: 'plain' }) }
}
