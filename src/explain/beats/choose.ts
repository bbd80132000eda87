import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Observations, Sighting } from '../account/observe.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat, keepsMeaning, tellActions } from './action-beat.ts'

/** With the outcome, an incident has at most seven beats. */
const MAX_STEPS = 6
/** A rule that applies again within this many pauses has never stopped applying. */
const CONTINUOUS = 3

/** Something that a story can tell. */
type Item = Pick<Sighting, 'beat' | 'premise'> | Action
/** What becomes one beat: successive actions can share one. */
type Step = Pick<Sighting, 'beat'> | readonly Action[]

/** The parts of an incident's account that a story selects from, each with its words. */
export interface StoryParts extends Observations, Pick<IncidentAccount, 'turningPoint'> {
  readonly actions: readonly Action[]
  /** Says that the harm has stopped, for a story in which an action follows that. */
  readonly relief: Beat | undefined
  readonly setting: Beat | undefined
  /** How things stood when the harm rose fastest. */
  readonly worst?: Beat | undefined
  /** Where the caption became calm for good. */
  readonly calm: Position | undefined
}

const startOf = (step: Item | Step): Position =>
  'beat' in step ? step.beat.position : ('positions' in step ? step : step[0]!).positions[0]!
const byPosition = (a: Item, b: Item): number => comparePositions(startOf(a), startOf(b))
const byRule = (a: Sighting, b: Sighting): number => a.rule - b.rule

/** Joins the first two neighbouring steps of actions that `accepts`, and that fit in one beat. */
function joinActions(
  steps: readonly Step[],
  accepts: (joined: readonly Action[]) => boolean,
): readonly Step[] | undefined {
  for (const [index, step] of steps.entries()) {
    const next = steps[index + 1]
    if (!next || 'beat' in step || 'beat' in next) continue
    const joined = [...step, ...next]
    // A drag that has only begun has the longest wording.
    if (accepts(joined) && fitsBeat(tellActions(joined, next.at(-1)!.positions[0]).text))
      return steps.toSpliced(index, 2, joined)
  }
  return undefined
}

const shareControl = (actions: readonly Action[]): boolean => actions[0]!.control === actions.at(-1)!.control

/** Puts items in order, and joins neighbouring actions: those of one control if that loses nothing, and others for room. */
function arrange(items: readonly Item[], room: number): readonly Step[] {
  let steps: readonly Step[] = items
    .toSorted((a, b) => byPosition(a, b) || Number('beat' in a) - Number('beat' in b))
    .map((item) => ('beat' in item ? item : [item]))
  for (;;) {
    const joined =
      joinActions(steps, (each) => shareControl(each) && keepsMeaning(each)) ??
      (steps.length > room ? (joinActions(steps, shareControl) ?? joinActions(steps, () => true)) : undefined)
    if (!joined) return steps
    steps = joined
  }
}

/** Lists what a story can tell, the most important first. The README has these rules as a table. */
function listByPriority(
  { actions, outcomes, relief, sightings, turningPoint, worst }: StoryParts,
  pause: Millis,
): readonly (readonly Item[])[] {
  const main = sightings.filter(({ isDetail }) => !isDetail)
  const firsts = sightings.filter((each) => sightings.find(({ rule }) => rule === each.rule) === each).sort(byRule)
  const isResponse = ({ beat, isRecovery }: Sighting): boolean => beat.role === 'response' && !isRecovery
  const isHarm = ({ beat }: Sighting): boolean => beat.role === 'harm'
  /** Lists the sightings from an item to the next action. */
  function listAfter(item: Item): readonly Sighting[] {
    const next = actions.find((action) => byPosition(action, item) > 0)
    return main.filter((each) => byPosition(each, item) >= 0 && (!next || byPosition(each, next) < 0))
  }
  /** Lists the sightings between one and the previous of its rule. Undefined for a first. */
  function listSinceLast(sighting: Sighting): readonly Sighting[] | undefined {
    const index = sightings.indexOf(sighting)
    const previous = sightings.findLastIndex(({ rule }, at) => at < index && rule === sighting.rule)
    return previous < 0 ? undefined : sightings.slice(previous, index)
  }
  /** A repeat is news after a pause that is long, also beside the rule's own rhythm. */
  function isNew(sighting: Sighting): boolean {
    const times = sightings.filter(({ rule }) => rule === sighting.rule).map((each) => startOf(each).time)
    const [latest, previous = -Infinity, earlier = previous] = times
      .filter((each) => each <= startOf(sighting).time)
      .reverse()
    return latest! - previous >= Math.max(CONTINUOUS * pause, 2 * (previous - earlier) || 0)
  }
  /** Returns an action's most important effect of a kind. A repeated response comes with the recovery before it. */
  function findEffect(action: Action, accepts: (sighting: Sighting) => boolean): readonly Sighting[] {
    const wanted = (each: Sighting): boolean =>
      action.kind === 'back' ? each.isRecovery : accepts(each) && isNew(each)
    const effect = action.kind === 'tuning' ? undefined : listAfter(action).toSorted(byRule).find(wanted)
    const recovery = effect && isResponse(effect) && listSinceLast(effect)?.findLast(({ isRecovery }) => isRecovery)
    return recovery ? [recovery, effect] : withRelapse(effect)
  }
  /** A recovery that did not last is told only with what undid it. */
  function withRelapse(sighting: Sighting | undefined): readonly Sighting[] {
    if (!sighting?.isRecovery) return sighting ? [sighting] : []
    const relapse = listAfter(sighting).find(
      (each) =>
        !each.isRecovery && byPosition(each, sighting) > 0 && (each.beat.role === 'harm' || !firsts.includes(each)),
    )
    return relapse ? [sighting, relapse] : [sighting]
  }
  const alone = (items: readonly (Item | undefined)[]) => items.flatMap((item) => (item ? [[item]] : []))
  const isEdge = (action: Action): boolean =>
    actions.find(({ control }) => control === action.control) === action ||
    actions.findLast(({ control }) => control === action.control) === action
  const deliberate = actions.filter(({ kind }) => kind !== 'nudge')
  const faults = deliberate.filter((action) => action.kind !== 'tuning' && isEdge(action))
  /** Returns the most important harm that the action behind the worst moment led to, or else how things stood then. */
  function findWorst(): Item | undefined {
    const action = worst && actions.findLast((each) => each.kind !== 'nudge' && byPosition(each, { beat: worst }) < 0)
    const [harm] = (action && action.kind !== 'back' ? listAfter(action) : []).filter(isHarm).sort(byRule)
    const repeatsOutcome = worst?.title === outcomes.at(-1)!.title
    return harm && isNew(harm)
      ? harm
      : worst?.tone === 'failed' && !harm && !repeatsOutcome
        ? { beat: worst }
        : undefined
  }
  const gravest = firsts.find((each) => isHarm(each) && !each.isDetail)
  const isFirst = (sighting: Sighting): boolean => firsts.includes(sighting)
  // Nobody credits a new fault with a recovery.
  const couldBeCredited = relief && actions.find((action) => byPosition(action, { beat: relief }) > 0)?.kind !== 'cause'
  return [
    ...alone([actions[0], turningPoint?.response, couldBeCredited ? { beat: relief } : undefined]),
    ...alone([firsts.find((each) => isResponse(each) && !each.isDetail) ?? main[0], ...faults, gravest, findWorst()]),
    ...alone(deliberate.filter(isEdge)),
    ...faults
      .slice(1)
      .flatMap((action) => (action.kind === 'cause' ? [findEffect(action, (each) => !each.isRecovery)] : [])),
    ...faults.map((action) => findEffect(action, (each) => isResponse(each) && isFirst(each))),
    ...alone([main.find(isHarm)]),
    ...faults.map((action) => findEffect(action, isResponse)),
    ...faults.toReversed().map((action) => findEffect(action, isHarm)),
    ...alone(deliberate),
    ...firsts.filter(({ beat, isDetail }) => !isDetail && beat.role === 'response').map(withRelapse),
    ...deliberate.map((action) => findEffect(action, (each) => !each.isRecovery)),
    ...firsts.filter(({ isDetail }) => !isDetail).map(withRelapse),
    ...firsts.map(withRelapse),
    ...alone(actions),
  ]
}

const withPremises = (item: Item): readonly Item[] =>
  'premise' in item && item.premise ? [...withPremises(item.premise), item] : [item]

/** Marks the title of a beat that an earlier one has too. */
const markRepeat = (beat: Beat, index: number, beats: readonly Beat[]): Beat =>
  beat.role !== 'action' && beats.slice(0, index).some(({ title }) => title === beat.title)
    ? { ...beat, title: `Again: ${beat.title}` }
    : beat

/** Returns the first healthy outcome from `earliest` on that lasts, or else how things stand at the end. */
function findOutcome(outcomes: readonly Beat[], earliest: Millis): Beat {
  const calm = outcomes.slice(outcomes.findLastIndex(({ tone }) => tone !== 'fine' && tone !== 'idle') + 1)
  return calm.find(({ position, tone }) => tone === 'fine' && position.time >= earliest) ?? outcomes.at(-1)!
}

/** Selects an incident's beats. `pause` is the least virtual time between the last of them and a healthy outcome. */
export function chooseBeats(parts: StoryParts, pause: Millis): readonly Beat[] {
  const { actions, calm, outcomes, purpose, setting, sightings } = parts
  if (actions.length + sightings.length === 0) return []
  const hasResponse = sightings.some(({ beat, isDetail }) => beat.role === 'response' && !isDetail)
  const reason = setting ?? (hasResponse && actions.length + sightings.length > 1 ? undefined : purpose)
  const room = MAX_STEPS - Number(reason !== undefined)
  let told: readonly Item[] = []
  for (const items of listByPriority(parts, pause)) {
    const longer = [...new Set([...told, ...items.flatMap(withPremises)])]
    if (longer.length > told.length && arrange(longer, room).length <= room) told = longer
  }
  const beats = arrange(told, room).map((step, index, steps) => {
    const next = steps[index + 1]
    return 'beat' in step ? step.beat : tellActions(step, next && startOf(next))
  })
  const lastTime = Math.max(beats.at(-1)!.position.time, actions.at(-1)?.positions.at(-1)?.time ?? 0)
  const outcome = findOutcome(outcomes, sightings.length > 0 ? Math.max(lastTime + pause, calm?.time ?? 0) : Infinity)
  return [...beats.map(markRepeat), ...(reason ? [{ ...reason, position: outcome.position }] : []), outcome]
}
