import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import type { Sighting } from '../account/observe.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat, keepsMeaning, tellActions } from './action-beat.ts'
import { byPosition, type Item, listByPriority, listDecisive, type StoryParts, startOf } from './priorities.ts'

/** With the outcome, an incident has at most seven beats. */
const MAX_STEPS = 6

/** What becomes one beat: successive actions can share one. */
type Step = Pick<Sighting, 'beat'> | readonly Action[]

const startOfStep = (step: Step): Position => startOf('beat' in step ? step : step[0]!)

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

/**
 * Puts items in order, and joins neighbouring actions: those of one control if that loses nothing, and others for room. A
 * joint beat is shown at its last action, so a `decisive` one is not joined to a later control's.
 */
function arrange(items: readonly Item[], room: number, decisive: readonly Action[]): readonly Step[] {
  const keepsTime = (joined: readonly Action[]): boolean =>
    joined.every((each) => !decisive.includes(each) || each.control === joined.at(-1)!.control)
  let steps: readonly Step[] = items
    .toSorted((a, b) => byPosition(a, b) || Number('beat' in a) - Number('beat' in b))
    .map((item) => ('beat' in item ? item : [item]))
  for (;;) {
    const joined =
      joinActions(steps, (each) => shareControl(each) && keepsMeaning(each)) ??
      (steps.length > room ? (joinActions(steps, shareControl) ?? joinActions(steps, keepsTime)) : undefined)
    if (!joined) return steps
    steps = joined
  }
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
  const decisive = listDecisive(parts)
  const orderOf = (item: Item): number => sightings.indexOf(item as Sighting)
  let told: readonly Item[] = []
  for (const items of listByPriority(parts, pause)) {
    // One event can have several sightings, whose order is then that in which they were seen.
    const longer = [...new Set([...told, ...items.flatMap(withPremises)])].sort((a, b) => orderOf(a) - orderOf(b))
    if (longer.length > told.length && arrange(longer, room, decisive).length <= room) told = longer
  }
  const beats = arrange(told, room, decisive).map((step, index, steps) => {
    const next = steps[index + 1]
    return 'beat' in step ? step.beat : tellActions(step, next && startOfStep(next))
  })
  const lastTime = Math.max(beats.at(-1)!.position.time, actions.at(-1)?.positions.at(-1)?.time ?? 0)
  const outcome = findOutcome(outcomes, sightings.length > 0 ? Math.max(lastTime + pause, calm?.time ?? 0) : Infinity)
  return [...beats.map(markRepeat), ...(reason ? [{ ...reason, position: outcome.position }] : []), outcome]
}
