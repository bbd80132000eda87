import type { Millis } from '../../base/units.ts'
import type { Position } from '../../sim/model.ts'
import { comparePositions } from '../moments.ts'
import type { Beat } from '../types.ts'
import { type Action, fitsBeat, tellActions } from './action-beat.ts'

/** With the outcome, an incident has at most seven beats. */
const MAX_STEPS = 6
/** However many actions there were, this many beats are left for what they caused. */
const MIN_SIGHTINGS = 2
/** More actions than this cannot be told even two to a beat. */
const MAX_ACTIONS = 8

/** A moment at which one of a lab's rules applied. */
export interface Sighting {
  readonly beat: Beat
  /** Identifies the rule. The lowest is the most important. */
  readonly rank: number
  readonly isDetail: boolean
  readonly isRecovery: boolean
}

/** The moments of an incident, in order. */
export interface Observations {
  readonly sightings: readonly Sighting[]
  /** How things stood at each reading. The last is at the incident's end. */
  readonly standings: readonly Beat[]
  /** What the mechanism is waiting for at the end. */
  readonly purpose: Beat
}

/** What becomes one beat: a sighting, or successive actions. */
type Step = Sighting | readonly Action[]

const isSighting = (step: Step): step is Sighting => 'beat' in step
const startOf = (step: Step): Position => (isSighting(step) ? step.beat.position : step[0]!.positions[0]!)
const listActions = (steps: readonly Step[]): readonly Action[] =>
  steps.flatMap((step) => (isSighting(step) ? [] : step))

/** Keeps the first sighting of each rule. One is news again if the system recovered and was then disturbed once more. */
function foldRepeats(steps: readonly Step[]): readonly Step[] {
  const told = new Set<number>()
  let hasRecovered = false
  return steps.filter((step) => {
    if (isSighting(step)) {
      hasRecovered = step.isRecovery
      return !told.has(step.rank) && told.add(step.rank)
    }
    if (hasRecovered && step[0]!.kind === 'cause') told.clear()
    return true
  })
}

/** Joins the first two neighbouring steps of actions that `accepts`, and that fit in one beat. */
function joinActions(steps: readonly Step[], accepts: (a: Action, b: Action) => boolean): readonly Step[] | undefined {
  for (const [index, step] of steps.entries()) {
    const next = steps[index + 1]
    if (!next || isSighting(step) || isSighting(next) || !accepts(step.at(-1)!, next[0]!)) continue
    const joined = [...step, ...next]
    // A drag that has only begun has the longest wording.
    if (fitsBeat(tellActions(joined, next.at(-1)!.positions[0]).text)) return steps.toSpliced(index, 2, joined)
  }
  return undefined
}

/** Picks the action that says least: a use between a control's first and last, a change of the mechanism, or the second oldest. */
function findSpareAction(actions: readonly Action[]): Action | undefined {
  const isBetween = ({ control }: Action, index: number): boolean =>
    [actions.slice(0, index), actions.slice(index + 1)].every((side) => side.some((each) => each.control === control))
  return actions.find(isBetween) ?? actions.find(({ kind }) => kind === 'tuning') ?? actions[1]
}

/** Picks the sighting that says least: a repeat, or else the least important that is not the only one of its role. */
function findSpareSighting(sightings: readonly Sighting[]): Sighting | undefined {
  if (sightings.length <= MIN_SIGHTINGS) return undefined
  const byRank = sightings.toSorted((a, b) => a.rank - b.rank)
  return (
    byRank.findLast(({ rank }, index) => rank === byRank[index - 1]?.rank) ??
    byRank.findLast((each) => byRank.some((other) => other !== each && other.beat.role === each.beat.role))
  )
}

function omit(steps: readonly Step[], spare: Sighting | Action | undefined): readonly Step[] | undefined {
  return (
    spare &&
    steps
      .map((step) => (isSighting(step) ? step : step.filter((action) => action !== spare)))
      .filter((step) => (isSighting(step) ? step !== spare : step.length > 0))
  )
}

/** Takes the next step towards a story that fits, by giving up what says least. Returns undefined once it fits. */
function shorten(steps: readonly Step[]): readonly Step[] | undefined {
  const actions = listActions(steps)
  const sightings = steps.filter(isSighting)
  if (actions.length > MAX_ACTIONS) return omit(steps, findSpareAction(actions))
  const joined = joinActions(steps, (a, b) => a.control === b.control)
  if (joined || steps.length <= MAX_STEPS) return joined
  return (
    omit(
      steps,
      actions.find(({ kind }) => kind === 'nudge'),
    ) ??
    omit(
      steps,
      sightings.toSorted((a, b) => b.rank - a.rank).find(({ isDetail }) => isDetail),
    ) ??
    joinActions(steps, () => true) ??
    omit(steps, findSpareSighting(sightings) ?? findSpareAction(actions))
  )
}

/** Returns where things became normal for good after the last step, or else how they stand at the end. */
function findOutcome(steps: readonly Step[], standings: readonly Beat[], pause: Millis): Beat {
  const sighting = steps.findLast(isSighting)
  if (!sighting) return standings.at(-1)!
  const actedAt = listActions(steps).at(-1)?.positions.at(-1)?.time ?? -Infinity
  const calm = standings
    .slice(standings.findLastIndex(({ tone }) => tone !== 'fine' && tone !== 'idle') + 1)
    .filter(({ tone }) => tone === 'fine')
  const { beat, isRecovery } = sighting
  const isRecovered = calm[0] !== undefined && comparePositions(calm[0].position, beat.position) <= 0
  // Where there is no room for both, the event that ended the trouble is the outcome.
  if (steps.length > MAX_STEPS && isRecovery && isRecovered && beat.position.time > actedAt) return beat
  return (
    calm.find(({ position }) => position.time >= Math.max(actedAt, beat.position.time) + pause) ?? standings.at(-1)!
  )
}

/**
 * Chooses an incident's beats from its moments: the actions, the harm, each different response, and the recovery or how
 * things stand. `pause` is the least virtual time before the system is called normal again.
 */
export function chooseBeats(
  actions: readonly Action[],
  { purpose, sightings, standings }: Observations,
  pause: Millis,
): readonly Beat[] {
  const inOrder = [...actions.map((action) => [action]), ...sightings].sort((a, b) =>
    comparePositions(startOf(a), startOf(b)),
  )
  const all = foldRepeats(inOrder)
  if (all.length === 0) return []
  const outcome = findOutcome(all, standings, pause)
  let steps: readonly Step[] = all.filter((step) => !isSighting(step) || step.beat !== outcome)
  for (let shorter = shorten(steps); shorter; shorter = shorten(steps)) steps = shorter
  const beats = steps.map((step, index) => {
    const next = steps[index + 1]
    return isSighting(step) ? step.beat : tellActions(step, next && startOf(next))
  })
  const needsPurpose = beats.length < 2 || (sightings.length === 0 && beats.length < MAX_STEPS)
  return [
    ...beats,
    ...(needsPurpose ? [{ ...purpose, position: outcome.position }] : []),
    { ...outcome, role: 'outcome' },
  ]
}
