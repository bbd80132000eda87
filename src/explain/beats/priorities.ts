import type { Position } from '../../sim/model.ts'
import { selectDeliberate } from '../account/gestures.ts'
import type { IncidentAccount } from '../account/index.ts'
import type { Observations, Sighting } from '../account/observe.ts'
import { selectFirsts } from '../account/phases.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import type { Action } from './action-beat.ts'

/** Beyond this many kinds of response, the rest are told only in a short story. */
const MAIN_RESPONSES = 3

/** Something that a story can tell. */
export type Item = Sighting | Action

/** The parts of an incident's account that a story selects from, each with its words. */
export interface StoryParts extends Observations, Pick<IncidentAccount, 'culprit' | 'phases' | 'turningPoint'> {
  readonly actions: readonly Action[]
  /** Says that the harm has stopped, for a story in which an action follows that. */
  readonly relief: Beat | undefined
  /** Say that the run was healthy before a later action, where no rule of the lab does. */
  readonly lulls?: readonly Beat[]
  readonly setting: Beat | undefined
  /** Where the caption became calm for good. */
  readonly calm: Position | undefined
}

/** What a story can tell, the most important first. */
interface Priorities {
  /** Other beats are merged to make room for these. */
  readonly needed: readonly Item[]
  /** These are told unless that costs an event its reason. */
  readonly useful: readonly Item[]
  /** These are told where there is room to spare. */
  readonly optional: readonly Item[]
}

export const startOf = (item: Item): Position => ('beat' in item ? item.beat.position : item.positions[0]!)
export const byPosition = (a: Item, b: Item): number => comparePositions(startOf(a), startOf(b))

const isResponse = ({ beat, isRecovery }: Sighting): boolean => beat.role === 'response' && !isRecovery
const toRecovery = (beat: Beat): Sighting => ({ beat, rule: -1, isDetail: false, isRecovery: true })
const isHarm = ({ beat }: Sighting): boolean => beat.role === 'harm'

/**
 * Lists what an item would mislead without. A fault needs its end. An event needs the action behind it and its premise,
 * a recovery that did not last needs the relapse, and a repeated response the recovery before it.
 */
export function listCompanions({ actions, phases, sightings, turningPoint }: StoryParts, item: Item): readonly Item[] {
  if (!('beat' in item))
    return actions.filter(
      ({ control, kind, positions }) =>
        (kind !== 'cause' || control === item.control) && positions.some(({ time }) => time === item.endedAt),
    )
  const phase = phases.find((each) => each.sightings.includes(item) || each.effects.includes(item))
  const undone = item.premise
    ? [item.premise]
    : sightings.filter((each) => isResponse(each) && byPosition(each, item) < 0)
  const undoes = (each: Sighting): boolean => isHarm(each) || undone.some(({ rule }) => rule === each.rule)
  const relapse =
    item.isRecovery && item !== turningPoint?.response && !phase?.caused.includes(item)
      ? phase?.sightings.find((each) => !each.isDetail && byPosition(each, item) > 0 && undoes(each))
      : undefined
  const cause = phase?.unrelated.includes(item) ? undefined : actions[phase?.gesture ?? -1]
  const earlier = sightings.slice(0, Math.max(0, sightings.indexOf(item)))
  const previous =
    isResponse(item) && item !== turningPoint?.response ? earlier.findLastIndex(({ rule }) => rule === item.rule) : -1
  const recovery = previous < 0 ? undefined : earlier.slice(previous).findLast(({ isRecovery }) => isRecovery)
  return [cause, recovery, item.premise, relapse].filter((each) => each !== undefined)
}

/** Orders the parts of an account for a story. The README has this order as a table. */
export function listByPriority(parts: StoryParts): Priorities {
  const { actions, culprit, lulls = [], phases, relief, sightings, turningPoint } = parts
  const firsts = selectFirsts(sightings)
  const main = firsts.filter(({ isDetail }) => !isDetail)
  const worst = phases.findLast(({ gesture }) => {
    const action = actions[gesture]
    const isCulprit = culprit && action?.control === culprit.episode.control && action.kind !== 'back'
    return isCulprit && startOf(action).time <= culprit.worst.position.time
  })
  const deliberate = selectDeliberate(actions)
  const usesOf = (action: Action) => deliberate.filter(({ control }) => control === action.control)
  const firstAndLastUses = deliberate.filter((each) => each === usesOf(each)[0] || each === usesOf(each).at(-1))
  const response = main.find(isResponse)
  const turn = turningPoint?.response
  const isToldByTurn =
    turn &&
    response?.rule === turn.rule &&
    phases.some((each) => each.sightings.includes(turn) && each.sightings.includes(response))
  const afterHarm = turningPoint ? sightings.slice(sightings.findLastIndex(isHarm) + 1) : []
  const hasLastingTurn = turn?.isRecovery && afterHarm.includes(turn)
  const finalRecovery = hasLastingTurn ? turn : afterHarm.find(({ isRecovery }) => isRecovery)
  const needed = [
    actions[0],
    turn,
    relief && toRecovery(relief),
    actions[worst?.gesture ?? -1],
    isToldByTurn ? undefined : response,
    main.find(isHarm),
    ...deliberate.filter((action) => action.kind === 'cause' && action === usesOf(action)[0]),
    phases[0]?.effects[0],
    worst?.effects.find(isHarm) ?? worst?.caused.find(isHarm),
    worst?.effects[0],
    worst?.effects.find((each) => isResponse(each) && firsts.includes(each) && each !== response),
    ...firstAndLastUses.filter(({ kind }) => kind !== 'tuning'),
    finalRecovery,
    ...firstAndLastUses,
    ...phases.map(({ effects }) => effects[0]),
  ]
  const lastResponse = sightings.findLast((each) => !each.isDetail && !isHarm(each))
  const useful = [
    // An outcome that follows from a recovery makes no sense without it.
    lastResponse?.isRecovery && firsts.includes(lastResponse) ? lastResponse : undefined,
    ...main.filter(isResponse).slice(0, MAIN_RESPONSES),
    ...phases.map(({ effects }) => effects.find(isResponse)),
    ...deliberate,
  ]
  return {
    needed: needed.filter((item) => item !== undefined),
    useful: useful.filter((item) => item !== undefined),
    optional: [
      ...main.filter(isHarm).slice(0, 2),
      ...lulls.map(toRecovery),
      ...main.filter(({ isRecovery }) => isRecovery),
      ...main.filter(isHarm).sort(byPosition).slice(0, 1),
      ...main.filter((each) => !isHarm(each)),
      ...main,
      ...firsts,
      ...actions,
    ],
  }
}
