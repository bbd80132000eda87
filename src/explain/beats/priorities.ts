import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Observations, Sighting } from '../account/observe.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import type { Action } from './action-beat.ts'

/** A beat rule that applies again within this multiple of `pause` continues its earlier occurrence. */
const MIN_PAUSES_BEFORE_REPEAT = 3

/** Something that a story can tell. */
export type Item = Pick<Sighting, 'beat' | 'premise'> | Action

/** The parts of an incident's account that a story selects from, each with its words. */
export interface StoryParts extends Observations, Pick<IncidentAccount, 'bystanders' | 'culprit' | 'turningPoint'> {
  readonly actions: readonly Action[]
  /** Says that the harm has stopped, for a story in which an action follows that. */
  readonly relief: Beat | undefined
  readonly setting: Beat | undefined
  /** How things stood when the culprit's harm rose fastest. */
  readonly worst?: Beat | undefined
  /** Where the caption became calm for good. */
  readonly calm: Position | undefined
}

export const startOf = (item: Item): Position => ('beat' in item ? item.beat.position : item.positions[0]!)
export const byPosition = (a: Item, b: Item): number => comparePositions(startOf(a), startOf(b))
const byRule = (a: Sighting, b: Sighting): number => a.rule - b.rule

/** Returns an action, and the one that undid it. A fault that is told without its end would seem to last. */
function withEnding(action: Action | undefined, actions: readonly Action[]): readonly Action[] {
  const ending = actions.find(
    ({ kind, positions }) => kind === 'back' && positions.some(({ time }) => time === action?.endedAt),
  )
  return action ? [...new Set([action, ending ?? action])] : []
}

/** Lists the culprit's action before its worst moment, and then the one that ended it. */
export function listDecisive({ actions, culprit }: StoryParts): readonly Action[] {
  const begun = actions.findLast(
    ({ control, kind, positions }) =>
      control === culprit?.episode.control &&
      ['cause', 'tuning'].includes(kind) &&
      positions[0]!.time <= culprit.worst.position.time,
  )
  return withEnding(begun, actions)
}

const isResponse = ({ beat, isRecovery }: Sighting): boolean => beat.role === 'response' && !isRecovery
const isHarm = ({ beat }: Sighting): boolean => beat.role === 'harm'

/** The times at which a lab's beat rules applied in an incident, and how they relate to the user's actions. */
interface SightingIndex {
  /** The sightings that are not marked `isDetail`. */
  readonly main: readonly Sighting[]
  /** The first sighting of each beat rule, ordered from the most important rule. */
  readonly firsts: readonly Sighting[]
  findOwn(action: Action | undefined, accepts: (sighting: Sighting) => boolean): Sighting | undefined
  findEffect(action: Action, accepts: (sighting: Sighting) => boolean): readonly Sighting[]
  withRelapse(sighting: Sighting | undefined): readonly Sighting[]
}

function indexSightings({ actions, bystanders, sightings }: StoryParts, pause: Millis): SightingIndex {
  const main = sightings.filter(({ isDetail }) => !isDetail)
  const firsts = sightings.filter((each) => sightings.find(({ rule }) => rule === each.rule) === each).sort(byRule)
  /** Lists the sightings from an item to the next action. */
  function listAfter(item: Item): readonly Sighting[] {
    const next = actions.find((action) => action.kind !== 'nudge' && byPosition(action, item) > 0)
    return main.filter((each) => byPosition(each, item) >= 0 && (!next || byPosition(each, next) < 0))
  }
  /** Lists the sightings since the same rule last applied. Undefined if it applies for the first time. */
  function listSinceLast(sighting: Sighting): readonly Sighting[] | undefined {
    const index = sightings.indexOf(sighting)
    const previous = sightings.findLastIndex(({ rule }, at) => at < index && rule === sighting.rule)
    return previous < 0 ? undefined : sightings.slice(previous, index)
  }
  /** Whether a rule applies after a gap that is long in itself, and at least twice its previous gap. */
  function isNew(sighting: Sighting): boolean {
    const times = sightings.filter(({ rule }) => rule === sighting.rule).map((each) => startOf(each).time)
    const [latest, previous = -Infinity, earlier = previous] = times
      .filter((each) => each <= startOf(sighting).time)
      .reverse()
    return latest! - previous >= Math.max(MIN_PAUSES_BEFORE_REPEAT * pause, 2 * (previous - earlier) || 0)
  }
  /** Returns an action's most important new effect of a kind. */
  const findOwn = (action: Action | undefined, accepts: (sighting: Sighting) => boolean): Sighting | undefined =>
    action &&
    listAfter(action)
      .toSorted(byRule)
      .find((each) => accepts(each) && isNew(each))
  /** Returns the effect to tell with an action. A repeated response comes with the recovery before it. */
  function findEffect(action: Action, accepts: (sighting: Sighting) => boolean): readonly Sighting[] {
    if (action.kind === 'tuning' || bystanders.some(({ control }) => control === action.control)) return []
    const effect =
      action.kind === 'back'
        ? (listAfter(action).find(({ isRecovery }) => isRecovery) ?? findOwn(action, isResponse))
        : findOwn(action, accepts)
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
  return { main, firsts, findOwn, findEffect, withRelapse }
}

/** Lists what a story can tell, the most important first. The README has these rules as a table. */
export function listByPriority(parts: StoryParts, pause: Millis): readonly (readonly Item[])[] {
  const { actions, outcomes, relief, turningPoint, worst } = parts
  const { findEffect, findOwn, firsts, main, withRelapse } = indexSightings(parts, pause)
  const alone = (items: readonly (Item | undefined)[]) => items.flatMap((item) => (item ? [[item]] : []))
  const isEdge = (action: Action): boolean =>
    actions.find(({ control }) => control === action.control) === action ||
    actions.findLast(({ control }) => control === action.control) === action
  const deliberate = actions.filter(({ kind }) => kind !== 'nudge')
  const faults = deliberate.filter((action) => action.kind !== 'tuning' && isEdge(action))
  const decisive = listDecisive(parts)
  const firstResponse = findOwn(actions[0], isResponse) ?? firsts.find((each) => isResponse(each) && !each.isDetail)
  const ownResponse = findOwn(decisive[0], (each) => isResponse(each) && each.rule !== turningPoint?.response?.rule)
  const ownHarm = findOwn(decisive[0], isHarm)
  // Where no rule tells a later action's harm, the lab's condition does.
  const follows = worst && actions.findLast((each) => byPosition(each, { beat: worst }) < 0)
  const isUntold =
    !ownHarm &&
    follows === decisive[0] &&
    follows !== actions[0] &&
    worst?.tone !== 'fine' &&
    worst?.title !== outcomes.at(-1)!.title
  const gravest = firsts.find((each) => isHarm(each) && !each.isDetail)
  const isFirst = (sighting: Sighting): boolean => firsts.includes(sighting)
  // A reader would not take a new fault for the cause of a recovery.
  const couldBeCredited = relief && actions.find((action) => byPosition(action, { beat: relief }) > 0)?.kind !== 'cause'
  return [
    ...alone([actions[0], turningPoint?.response, couldBeCredited ? { beat: relief } : undefined]),
    decisive,
    withEnding(actions[0], actions),
    ...alone([firstResponse ?? main[0], ownHarm, ownResponse]),
    ...faults.map((action) => withEnding(action, actions)),
    ...alone([gravest]),
    ...alone(deliberate.filter(isEdge)),
    ...faults
      .slice(1)
      .flatMap((action) => (action.kind === 'cause' ? [findEffect(action, (each) => !each.isRecovery)] : [])),
    ...faults.map((action) => findEffect(action, (each) => isResponse(each) && isFirst(each))),
    ...alone([isUntold && worst ? { beat: worst } : undefined]),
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
