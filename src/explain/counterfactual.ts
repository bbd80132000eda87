import type { Blame, Cause } from '../contract/account.ts'
import { isCalm } from '../contract/caption.ts'
import { type Difference, selectDifferences } from '../contract/display/differences.ts'
import type { ParamValues } from '../contract/param.ts'
import { type ControlUses, countActs, groupByControl, listGestures } from './act-history.ts'
import {
  type Amounts,
  compare,
  type Effect,
  findRemovedShare,
  hasShown,
  isHarm,
  listMeasures,
  type Measure,
  MOST,
  OCCURRENCES,
} from './effect.ts'
import { type Inspected, type Removal, Replays } from './replays.ts'

/** Only this many of the most recently used controls, and of an account's causes, are tested. */
const MAX_CONTROLS = 5
const MAX_CAUSES = 3
/** Of the causes that weigh at least this part of the heaviest, the recorded order decides. */
const COMPARABLE = 0.75
/** A fix must save this share of the harm around the question. */
const MIN_SAVED = 0.25

/** The user's latest gesture, if the run does better for it. */
export interface Fix {
  readonly uses: ControlUses
  /** What it has saved so far, and then its price, if any. Empty if it helps only after the question. */
  readonly differences: readonly Difference[]
}

/** What replays have confirmed about an effect. */
export interface Causes {
  /** Each is necessary or sufficient, and the largest comes first. */
  readonly controls: readonly ControlUses[]
  readonly cause?: Cause | undefined
  /** The key of the measure by which these were weighed. */
  readonly figure?: string
  /** How much worse the run has done so far than without the controls. */
  readonly harm?: Difference | undefined
  readonly fix?: Fix | undefined
  /** True if nothing was found, but an act lies before the part of the run that could be replayed. */
  readonly isTooFarBack?: boolean
}

/** The replays for one question, and what they are compared with. */
interface Trial {
  readonly inspected: Inspected
  readonly replays: Replays
  readonly actual: Amounts
  readonly controls: readonly ControlUses[]
  readonly suspects: readonly { readonly cause: Cause; readonly removal: Removal }[]
}

/** The share of an effect for which each accounts. */
type Weights<Item> = Map<Item, number>

const rank = <Item>(weights: Weights<Item>): readonly Item[] =>
  [...weights].sort(([, a], [, b]) => b - a).map(([item]) => item)

function isBlamed({ history, run }: Inspected, blame: Blame, act: number): boolean {
  if ('act' in blame) return blame.act === history.acts[act]?.do
  const set = run.acts[act]?.set as ParamValues | undefined
  return (set?.[blame.setting] ?? blame.harmless) !== blame.harmless
}

const blamesControl = (inspected: Inspected, cause: Cause, uses: ControlUses): boolean =>
  cause.blames.some((blame) => uses.some((act) => isBlamed(inspected, blame, act)))

/** Returns what a replay must leave out to remove a cause, or undefined if the run has nothing that it blames. */
function toRemoval(inspected: Inspected, { blames }: Cause, applied: readonly number[]): Removal | undefined {
  const acts: number[] = []
  let held: ParamValues | undefined
  for (const blame of blames) {
    const blamed = applied.filter((act) => isBlamed(inspected, blame, act))
    if ('act' in blame) acts.push(...blamed)
    else if (blamed.length > 0 || inspected.history.params[blame.setting] !== blame.harmless)
      held = { ...held, [blame.setting]: blame.harmless }
  }
  if (held) return { acts, held }
  return acts.length > 0 ? { acts } : undefined
}

/** Weighs the controls that are necessary for an effect or, if none is, those that each suffice. */
function* weighControls(
  { actual, controls, inspected, replays, suspects }: Trial,
  measure: Measure,
): Generator<number, Weights<ControlUses>> {
  const weights: Weights<ControlUses> = new Map()
  for (const acts of controls) {
    const share = findRemovedShare(measure, actual, yield* replays.measure({ acts }))
    if (share >= measure.needed) weights.set(acts, share)
  }
  if (weights.size > 0) return weights
  const undisturbed = yield* replays.measure({ acts: controls.flat() })
  if (findRemovedShare(measure, actual, undisturbed) < measure.needed) return weights
  for (const uses of controls) {
    const alone = yield* replays.measure({ acts: controls.filter((other) => other !== uses).flat() })
    const isInTime = alone && (hasShown(measure, alone) || !hasShown(measure, actual))
    const share = 1 - Math.max(0, findRemovedShare(measure, actual, alone))
    if (isInTime && share >= MOST && findRemovedShare(measure, alone, undisturbed) >= MOST) weights.set(uses, share)
  }
  // If either would suffice, the recorded reasons say which one acted.
  const acted = [...weights].filter(([uses]) => suspects.some(({ cause }) => blamesControl(inspected, cause, uses)))
  return acted.length > 0 ? new Map(acted) : weights
}

/** Selects the first recorded cause that blames one of these controls, or else weighs about as much as any. */
function* selectCause(
  { actual, inspected, replays, suspects }: Trial,
  measure: Measure,
  controls: readonly ControlUses[],
): Generator<number, Cause | undefined> {
  const weights: Weights<Cause> = new Map()
  for (const { cause, removal } of suspects)
    weights.set(cause, findRemovedShare(measure, actual, yield* replays.measure(removal)))
  const needed = Math.max(measure.needed, COMPARABLE * Math.max(...weights.values()))
  return [...weights].find(
    ([cause, weight]) => weight >= needed || blamesControl(inspected, cause, controls.flat()),
  )?.[0]
}

/** The first measure that has a cause decides. */
function* findCauses(trial: Trial, measures: readonly Measure[]): Generator<number, Causes> {
  for (const measure of measures) {
    const controls = rank(yield* weighControls(trial, measure))
    const cause = yield* selectCause(trial, measure, controls)
    if (!cause && controls.length === 0) continue
    const acts = controls.flat()
    const needsAmount = !cause && measure.key !== OCCURRENCES && !trial.replays.isBeyondReach(acts)
    const without = needsAmount ? yield* trial.replays.measure({ acts }) : undefined
    const harm = without && compare(measure, trial.actual.total, without.total)
    return { controls, cause, figure: measure.key, harm }
  }
  return { controls: [] }
}

/** A gesture is a fix if the run does better for it in the first figure that it changes. */
function* testFix(
  { actual, inspected: { history, lab }, replays }: Trial,
  measures: readonly Measure[],
  uses: ControlUses,
): Generator<number, Fix | undefined> {
  // A fault can also save messages or instances, so internal figures judge only the mechanism's settings.
  const isTuning = Object.keys(history.acts[Math.min(...uses)]?.set ?? {}).some((name) => !lab.dials.includes(name))
  const figures = measures.filter(
    ({ figure, key }) => key !== OCCURRENCES && (isTuning ? !figure.isBenefit : isHarm(figure)),
  )
  const unfixed = figures.length > 0 && !replays.isBeyondReach(uses) && (yield* replays.measure({ acts: uses }))
  if (!unfixed) return undefined
  const around = figures.flatMap((measure) => compare(measure, actual.around, unfixed.around) ?? [])
  const [lead] = around
  if (!lead?.isBetter || !around.some(({ gap, isBetter, other }) => isBetter && gap >= MIN_SAVED * other))
    return undefined
  const soFar = figures
    .filter(({ figure }) => isHarm(figure) || !isHarm(lead.figure))
    .flatMap((measure) => compare(measure, actual.total, unfixed.total) ?? [])
  const { leading, opposite } = selectDifferences(soFar, true)
  return { uses, differences: leading.length > 0 ? [...leading.slice(-1), ...opposite.slice(-1)] : [] }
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
  const suspects = candidates
    .flatMap((cause) => {
      const removal = toRemoval(inspected, cause, all.flat())
      return removal ? { cause, removal } : []
    })
    .slice(0, MAX_CAUSES)
  const untested = candidates.find(({ blames }) => blames.length === 0)
  const replays = new Replays(inspected, effect, 1 + 2 * controls.length + suspects.length)
  const actual = controls.length + suspects.length > 0 && (yield* replays.measureActual())
  if (!actual) return { controls: [], cause: untested }

  const trial = { inspected, replays, actual, controls, suspects }
  const measures = listMeasures(lab, effect, actual)
  const shown = measures.filter((measure) => hasShown(measure, actual))
  // Trouble can be reported before its harm is counted, as when calls have yet to time out.
  const found = yield* findCauses(trial, effect.caption && isCalm(effect.caption) ? shown : measures)
  const latest = listGestures(lab, history.acts.slice(0, countActs(history, effect.position.event))).at(-1)
  const fix = latest && (yield* testFix(trial, measures, latest))
  const cause = found.cause ?? untested
  const isIncomplete = all.length > controls.length || replays.isBeyondReach(controls.flat())
  return { ...found, cause, fix, isTooFarBack: isIncomplete && !cause && found.controls.length === 0 }
}
