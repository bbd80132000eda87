// Answers “what happened before this calm?”. Any harm is over, so it weighs the totals of the whole run.
import type { ControlUses } from '../act-history.ts'
import { isHarm, listWeighedFigures, MAJORITY, type Measure, OCCURRENCES } from '../effect.ts'
import { type Causes, type Culprits, namesNothing } from './causes.ts'
import { endsCulprit, findUnfixed, listEarlier, measureGain, preferUnnamedCause, raisesLoad, withFix } from './fix.ts'
import { allBut, isRecorded, roleOf, type Trial, takesBackOneOf } from './trial.ts'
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
  listNecessaryForEvent,
  listSufficient,
  relaxMargins,
  weigh,
} from './weighing.ts'

function weighControls(trial: Trial, measure: Measure): readonly ControlUses[] {
  // A run that did no worse than one without actions has nothing to blame on them.
  if (weigh(trial, measure, allBut(trial)) <= 0) return []
  const necessary = listNecessary(trial, measure)
  if (necessary.length > 0) return necessary
  const sufficient = listSufficient(trial, measure)
  if (trial.suspects.length > 0) return breakTie(trial, measure, sufficient)
  // If none of them adds to what the others did, the earliest has done it.
  const adding = sufficient.filter((acts) => weigh(trial, measure, { acts }) > 0)
  return (adding.length > 0 ? adding : sufficient.toSorted((a, b) => a[0]! - b[0]!)).slice(0, 1)
}

/**
 * If several controls have caused an unusual event, its trigger is the latest fault without which it has not occurred
 * lately. Failing that, its triggers are the recorded ones that cause most occurrences alone.
 */
function findPastTriggers(trial: Trial): readonly ControlUses[] {
  const { actual, controls, without } = trial
  if (!hasUnusualEvent(trial) || listNecessaryForEvent(trial).length > 0) return findTriggers(trial)
  const faults = controls.filter((uses) => ['fault', 'dial'].includes(roleOf(trial, uses)))
  const latest = faults.findLast((acts) => without({ acts })?.recent[OCCURRENCES] === 0)
  if (latest) return [latest]
  const causesMost = (uses: ControlUses): boolean =>
    (without(allBut(trial, uses))?.total[OCCURRENCES] ?? 0) >= MAJORITY * actual.total[OCCURRENCES]!
  return controls.filter(isRecorded(trial)).filter(causesMost)
}

/** What triggered the caption's event comes before harm that is over. */
function findCulprits(trial: Trial, measures: readonly Measure[]): Culprits {
  const triggers = findPastTriggers(trial)
  const deciding = findDeciding(trial, measures, weighControls)
  if (!deciding) return blameTriggers(trial, triggers)
  return blame(trial, deciding, triggers.length > 0 ? triggers : deciding.weighed, triggers)
}

/** A fix follows the culprits, because alone it would seem to have caused the harm that it limited. */
function findFix(trial: Trial, found: Culprits): Causes | undefined {
  const { controls, lab, latest } = trial
  const unfixed = findUnfixed(trial)
  // More load changes the sample behind a mean. With no earlier culprit to make up for, its gain is chance.
  if (!unfixed || (raisesLoad(trial) && listEarlier(trial, found).length === 0)) return undefined
  // Many changes save messages or instances. That counts as a fix only if the change takes back an earlier one.
  const takesBack = controls.at(-1)?.[0] !== latest[0] || roleOf(trial, latest) === 'end'
  const figures = listWeighedFigures(lab).filter(([, figure]) => takesBack || isHarm(figure))
  const differences = measureGain(trial, figures, unfixed)
  const [gain] = differences
  // Such a saving must not take the place of what callers suffered.
  const hidesHarm = gain && !isHarm(gain.figure) && !gain.figure.isSymptom && found.harm && isHarm(found.harm.figure)
  if (gain && !hidesHarm) return withFix(trial, found, differences)
  return endsCulprit(trial, found, unfixed) ? withFix(trial, found, []) : undefined
}

/** A recovery needs the button that ended its fault, also if other actions have followed. */
function findEnding(trial: Trial, found: Culprits): Causes {
  const uses = trial.controls.find(
    (each) => roleOf(trial, each) === 'end' && takesBackOneOf(trial, each.slice(-1), found.controls),
  )
  const isRecovery = uses && hasUnusualEvent(trial) && trial.without({ acts: uses })?.recent[OCCURRENCES] === 0
  return isRecovery ? { ...found, kind: 'fix', uses: uses.slice(-1), differences: [] } : { ...found, kind: 'plain' }
}

export function explainCalm(trial: Trial, measures: readonly Measure[]): Causes {
  const tested = findCulprits(trial, measures)
  const found = { ...tested, cause: tested.cause ?? trial.untested }
  const fixed = findFix(trial, found)
  if (fixed) return preferUnnamedCause(trial, found, measures, fixed)
  if (!trial.isComplete) return { ...found, kind: namesNothing(found) ? 'tooFarBack' : 'plain' }
  if (namesNothing(found) && isHarmless(trial, measures)) return { ...found, kind: 'harmless', cleared: trial.controls }
  const second = findSecondCause(trial, found, relaxMargins(measures, found), 'total')
  return second ? { ...found, ...second } : findEnding(trial, found)
}
